/** GROUP BY and DISTINCT. */
@NullMarked
package io.massifdb.execution.operator.aggregate;

import org.jspecify.annotations.NullMarked;
