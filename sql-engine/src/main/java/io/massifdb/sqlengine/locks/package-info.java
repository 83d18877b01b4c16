/**
 * Who holds and who waits, over all nodes. Gateways know sessions and their tables, leaseholders
 * know the locks on rows; {@link io.massifdb.sqlengine.locks.LockGraph} joins the two when a view
 * is read.
 */
@NullMarked
package io.massifdb.sqlengine.locks;

import org.jspecify.annotations.NullMarked;
