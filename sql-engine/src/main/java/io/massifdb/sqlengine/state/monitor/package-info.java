/// Shows the sessions and locks of all nodes. Gateways know sessions and their table locks, and
/// leaseholders know row locks. [LockGraph] joins the two when a view is read.
@NullMarked
package io.massifdb.sqlengine.state.monitor;

import org.jspecify.annotations.NullMarked;
