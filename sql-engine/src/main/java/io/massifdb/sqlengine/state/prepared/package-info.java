/// The cluster's prepared transactions, as sessions and the node's upkeep find and end them.
@NullMarked
package io.massifdb.sqlengine.state.prepared;

import org.jspecify.annotations.NullMarked;
