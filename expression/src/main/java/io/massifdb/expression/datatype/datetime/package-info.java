/// The types of dates, times and intervals.
@NullMarked
package io.massifdb.expression.datatype.datetime;

import org.jspecify.annotations.NullMarked;
