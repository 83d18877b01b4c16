/// Matchers for LIKE, SIMILAR TO and regular expressions.
@NullMarked
package io.massifdb.expression.regex;

import org.jspecify.annotations.NullMarked;
