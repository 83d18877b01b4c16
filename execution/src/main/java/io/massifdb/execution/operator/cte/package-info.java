/// Common table expressions: those that are computed once and kept, and recursive ones.
@NullMarked
package io.massifdb.execution.operator.cte;

import org.jspecify.annotations.NullMarked;
