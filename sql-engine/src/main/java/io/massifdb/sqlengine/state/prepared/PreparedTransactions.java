package io.massifdb.sqlengine.state.prepared;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.sqllocks.lease.ShownIds;
import io.massifdb.sqllocks.lock.PreparedHolders;
import io.massifdb.sqllocks.prepared.PreparedEntry;
import io.massifdb.sqllocks.prepared.PreparedList;
import io.massifdb.txnlayer.PreparedRecords;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lists prepared transactions under their gids, and ends them. The list may hold one that is not
/// prepared yet or has ended, so each answer also asks the transaction's record (R17). Calls block.
/// Thread-safe.
public final class PreparedTransactions {
  public static final ClusterSetting<Long> MAX =
      ClusterSetting.integer(
          "sql.max_prepared_transactions",
          1_000,
          0,
          10_000,
          "Most transactions of the cluster that are prepared at once; 0 turns PREPARE TRANSACTION"
              + " off");

  private static final Logger LOG = LoggerFactory.getLogger(PreparedTransactions.class);

  private final PreparedRecords records;
  private final PreparedHolders holders;

  public PreparedTransactions(TransactionCoordinator transactions, CatalogStore catalog) {
    this.records = transactions.prepared();
    this.holders = catalog.locks().prepared();
  }

  /// Lists a transaction that is about to be prepared.
  public PreparedList.Listed add(PreparedEntry entry, int max) {
    while (true) {
      switch (holders.list().add(entry, max)) {
        case PreparedList.Addition.Added(PreparedList.Listed listed) -> {
          return listed;
        }
        case PreparedList.Addition.GidTaken _ -> {
          PreparedList.Listed other = find(entry.gid());
          if (other != null && !removeIfEnded(other)) {
            throw new SqlException(
                SqlState.DUPLICATE_OBJECT,
                "transaction identifier \"" + entry.gid() + "\" is already in use");
          }
        }
        case PreparedList.Addition.Full _ -> {
          if (!Each.any(listed(), this::removeIfEnded)) {
            throw new SqlException(
                SqlState.OUT_OF_MEMORY,
                "maximum number of prepared transactions reached",
                null,
                "Increase the cluster setting %s (currently %d).".formatted(MAX.name(), max));
          }
        }
      }
    }
  }

  public PreparedList.@Nullable Listed find(String gid) {
    return holders.list().find(gid);
  }

  /// Returns the entries without asking their records, so some may be about to come or go.
  public List<PreparedList.Listed> listed() {
    return holders.list().all();
  }

  /// Returns the prepared transactions, oldest first. It fails rather than leave out one whose
  /// record does not answer.
  public List<PreparedEntry> all() {
    Map<TransactionId, PreparedEntry> prepared = new TreeMap<>();
    for (PreparedList.Listed each : listed()) {
      if (records.stage(each.entry().token()) == PreparedRecords.Stage.PREPARED) {
        prepared.put(each.entry().token().id(), each.entry());
      }
    }
    return prepared.values().stream()
        .sorted(Comparator.comparingLong(PreparedEntry::preparedMicros))
        .toList();
  }

  /// Counts those of a database that are prepared, or may yet be.
  public long countIn(long databaseId) {
    return listed().stream()
        .filter(it -> it.entry().databaseId() == databaseId && !removeIfEnded(it))
        .count();
  }

  /// See [PreparedRecords#decide].
  public boolean finish(PreparedList.Listed listed, boolean commit) {
    boolean finished = records.decide(listed.entry().token(), commit);
    if (finished) {
      ShownIds.Status status = commit ? ShownIds.Status.COMMITTED : ShownIds.Status.ABORTED;
      holders.shownIds().end(listed.entry().shownId(), status, Timestamp.ZERO);
      remove(listed);
    }
    return finished;
  }

  /// Returns whether the transaction has ended and its entry is gone.
  boolean removeIfEnded(PreparedList.Listed listed) {
    return records.stage(listed.entry().token()) == PreparedRecords.Stage.ENDED
        && holders.release(listed);
  }

  /// Removes the entry of a transaction that has ended. A failure is left to [PreparedUpkeep], and
  /// must not hide the outcome from the client.
  public void remove(PreparedList.Listed listed) {
    try {
      var _ = holders.release(listed);
    } catch (SqlException | TransactionException e) {
      LOG.debug("an ended prepared transaction stays listed for now", e);
    }
  }
}
