/// Compiles expressions into nodes that compute whole vectors. Start at [Evaluator].
@NullMarked
package io.massifdb.expression.eval;

import org.jspecify.annotations.NullMarked;
