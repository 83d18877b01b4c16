/// The gateway's side of a distributed plan. Its operators send a [Fragment] of the plan to the
/// nodes of its ranges, and gather the rows.
@NullMarked
package io.massifdb.execution.operator.gather;

import org.jspecify.annotations.NullMarked;
