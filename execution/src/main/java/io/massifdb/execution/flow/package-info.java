/** Runs a {@link Fragment} of a plan on the nodes of its ranges, and gathers the rows. */
@NullMarked
package io.massifdb.execution.flow;

import org.jspecify.annotations.NullMarked;
