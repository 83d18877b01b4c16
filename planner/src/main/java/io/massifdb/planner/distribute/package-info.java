/// Moves filters, joins and aggregation from the gateway to the nodes that hold the data.
@NullMarked
package io.massifdb.planner.distribute;

import org.jspecify.annotations.NullMarked;
