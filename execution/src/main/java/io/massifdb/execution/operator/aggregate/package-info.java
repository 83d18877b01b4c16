/// Hash aggregation for GROUP BY and DISTINCT, in one phase or two; INTERSECT and EXCEPT.
@NullMarked
package io.massifdb.execution.operator.aggregate;

import org.jspecify.annotations.NullMarked;
