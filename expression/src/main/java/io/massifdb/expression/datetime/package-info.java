/// The text of dates, times, intervals and zone names, as far as it needs no session.
@NullMarked
package io.massifdb.expression.datetime;

import org.jspecify.annotations.NullMarked;
