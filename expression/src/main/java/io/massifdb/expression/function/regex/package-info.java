/** LIKE, SIMILAR TO and regular expressions. */
@NullMarked
package io.massifdb.expression.function.regex;

import org.jspecify.annotations.NullMarked;
