/// The [Operator] interface, and the operators that need no package of their own.
@NullMarked
package io.massifdb.execution.operator;

import org.jspecify.annotations.NullMarked;
