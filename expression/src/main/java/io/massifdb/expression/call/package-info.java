/// A [Function], and the [EvaluationContext] with the ports through which a call reaches the
/// session.
@NullMarked
package io.massifdb.expression.call;

import org.jspecify.annotations.NullMarked;
