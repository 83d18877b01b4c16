package io.massifdb.sqlengine.session.resources;

import io.massifdb.expression.call.TransactionIds;
import io.massifdb.expression.value.IdSnapshot;
import io.massifdb.sqlengine.state.prepared.ClusterIds;
import io.massifdb.sqlengine.transaction.KvTransaction;
import org.jspecify.annotations.Nullable;

/// Answers a session's questions about the transactions of the cluster.
record SessionTransactionIds(KvTransaction kv, ClusterIds cluster) implements TransactionIds {
  @Override
  public IdSnapshot snapshot() {
    return kv.id().snapshot(kv.open().readTimestamp(), at -> cluster.snapshot(at, kv.readsPast()));
  }

  @Override
  public @Nullable String status(long id) {
    return switch (cluster.status(id)) {
      case RUNNING -> "in progress";
      case COMMITTED -> "committed";
      case ABORTED -> "aborted";
      case UNKNOWN -> null;
    };
  }
}
