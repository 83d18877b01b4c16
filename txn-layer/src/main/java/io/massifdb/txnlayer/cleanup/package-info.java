/// What a gateway does for a commit over several ranges after its commit point: it announces the
/// commit to the leaseholders, and later turns its intents into versions.
@NullMarked
package io.massifdb.txnlayer.cleanup;

import org.jspecify.annotations.NullMarked;
