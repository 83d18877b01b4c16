/// Finishes a commit over several ranges after its commit point: the gateway announces the commit
/// to the leaseholders, and later resolves its intents.
@NullMarked
package io.massifdb.txnlayer.cleanup;

import org.jspecify.annotations.NullMarked;
