/// Runs transactions at their gateway. [TransactionCoordinator] begins them. [BufferedTransaction]
/// implements one, and its readers, writers and [Committer] share a [TransactionState].
@NullMarked
package io.massifdb.txnlayer.coordinator;

import org.jspecify.annotations.NullMarked;
