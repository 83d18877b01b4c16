/// Operators and functions on json and jsonb, and SQL/JSON paths.
@NullMarked
package io.massifdb.expression.function.json;

import org.jspecify.annotations.NullMarked;
