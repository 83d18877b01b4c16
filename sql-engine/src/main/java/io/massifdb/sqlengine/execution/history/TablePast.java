package io.massifdb.sqlengine.execution.history;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.execution.PastReads;
import io.massifdb.sqlengine.state.history.History;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import io.massifdb.txnlayer.changes.ChangeReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One table at any time up to the call of a function, as the calling role may read it.
final class TablePast {
  private final long id;
  private final SessionUser user;
  private final String role;
  private final History history;
  private final PastReads reads;
  private final Timestamp now;
  private final Version present;

  /// The table at one time.
  record Version(PastReads.View view, TableDescriptor table) {
    List<TableDescriptor> leaves() {
      return PartitionTree.leaves(view.catalog(), table);
    }
  }

  TablePast(TableDescriptor table, SessionUser user, History history, PastReads reads) {
    this.id = table.id();
    this.user = user;
    this.role = user.current();
    this.history = history;
    this.reads = reads;
    this.now = history.changes().now();
    Version committed = at(now);
    if (committed == null) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "table \"" + table.name() + "\" has no history before it is committed");
    }
    this.present = committed;
  }

  Timestamp now() {
    return now;
  }

  Version present() {
    return present;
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
