package io.massifdb.sqlengine.execution.history;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.execution.PastReads;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One table at any time up to the call of a function, as the calling role may read it.
final class TablePast {
  private final long id;
  private final SessionUser user;
  private final String role;
  private final History history;
  private final PastReads reads;
  private final @Nullable Timestamp dropped;
  private final Timestamp end;
  private final Version last;

  /// The table at one time.
  record Version(PastReads.View view, TableDescriptor table) {
    List<TableDescriptor> leaves() {
      return PartitionTree.leaves(view.catalog(), table);
    }
  }

  /// @param id of a table of this database, which may have been dropped
  TablePast(long id, long databaseId, SessionUser user, History history, PastReads reads) {
    this.id = id;
    this.user = user;
    this.role = user.current();
    this.history = history;
    this.reads = reads;
    Timestamp now = history.changes().now();
    Version present = at(now);
    this.dropped = present == null ? lastDefinition(id, now, history.changes()) : null;
    this.end = dropped == null ? now : before(dropped);
    Version found = dropped == null ? present : at(end);
    if (found == null || found.table().isView() || found.table().databaseId() != databaseId) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "relation with OID " + id + " has no history of rows",
          null,
          "Name a table of this database. A dropped table keeps its history for the time in"
              + " gc.ttl.");
    }
    this.last = found;
    if (!withRights(found, rights -> rights.isHistoryOpen(found.table()))) {
      throw Rights.withHistoryHint(Rights.denied("the history of table", found.table().name()));
    }
  }

  /// When the relation's descriptor was last written or deleted, if that is still known.
  private static @Nullable Timestamp lastDefinition(long id, Timestamp now, ChangeReader changes) {
    KeySpan key = KeySpan.of(CatalogKeys.relation(id));
    List<Change> newest =
        new HistoryHorizon(changes)
            .read(
                List.of(key),
                Timestamp.ZERO,
                now,
                from -> {
                  List<Change> found = new ArrayList<>();
                  changes.forEach(
                      ChangeQuery.newest(key, from, now), HistoryHorizon.PAGE_BUDGET, found::add);
                  return found;
                });
    return newest.isEmpty() ? null : newest.getFirst().at();
  }

  /// The commit that dropped the table, if one did.
  @Nullable Timestamp dropped() {
    return dropped;
  }

  /// The last time at which the table is known to exist.
  Timestamp end() {
    return end;
  }

  /// The table at its [#end].
  Version last() {
    return last;
  }

  ChangeReader changes() {
    return history.changes();
  }

  /// Returns null if the table did not exist then.
  @Nullable Version at(Timestamp timestamp) {
    PastReads.View view = reads.at(timestamp, role);
    return view.catalog().table(id).map(it -> new Version(view, it)).orElse(null);
  }

  /// Asks about today's rights as they apply to that version.
  <T> T withRights(Version version, java.util.function.Function<Rights, T> question) {
    return reads.during(version.view(), () -> question.apply(user.rights()));
  }

  /// The timestamp that sees everything up to a commit, but not that commit.
  static Timestamp before(Timestamp commit) {
    return new Timestamp(commit.value() - 1);
  }

  /// A commit's time as a `timestamptz`.
  static long micros(Timestamp commit) {
    return commit.millis() * 1000;
  }

  /// The last time that AS OF SYSTEM TIME can name before a commit: it reads at the end of a
  /// millisecond.
  static long microsBefore(Timestamp commit) {
    return (commit.millis() - 1) * 1000;
  }
}
