/// Protects the snapshots of live gateways' transactions from garbage collection.
@NullMarked
package io.massifdb.txnlayer.snapshots;

import org.jspecify.annotations.NullMarked;
