/// The templates of to_char, to_date, to_timestamp and to_number.
@NullMarked
package io.massifdb.expression.function.format;

import org.jspecify.annotations.NullMarked;
