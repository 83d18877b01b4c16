/**
 * The {@link FunctionLibrary} and PostgreSQL's overload resolution. The sub-packages implement the
 * functions by topic.
 */
@NullMarked
package io.massifdb.expression.function;

import org.jspecify.annotations.NullMarked;
