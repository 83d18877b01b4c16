/// Calls to the services that run on the leaseholder of the system range. [LeaderCalls] finds that
/// node, and [MessageCodec] encodes the messages.
@NullMarked
package io.massifdb.txnlayer.leader;

import org.jspecify.annotations.NullMarked;
