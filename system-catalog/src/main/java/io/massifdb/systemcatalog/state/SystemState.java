package io.massifdb.systemcatalog.state;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.RuleVersions;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The state of the running server that system tables show in addition to the catalog. The server
/// implements it.
public interface SystemState {
  /// The current session's settings.
  List<Setting> settings();

  /// The sessions of the cluster.
  List<SessionActivity> sessions();

  /// The locks and waits of the cluster's sessions.
  default Activity activity() {
    return Activity.NONE;
  }

  /// Warns the session that the view lacks data from some nodes, unless `gaps` is null.
  default void warnIncomplete(String view, @Nullable String gaps) {}

  /// The table's estimated row count, or -1 if it was never analyzed.
  long estimatedRows(long tableId);

  /// The last value that a sequence handed out, null if none yet.
  @Nullable Long lastSequenceValue(long sequenceId);

  /// Returns the position that `SELECT last_value, is_called` reads from a sequence.
  default SequencePosition sequencePosition(SequenceDescriptor sequence) {
    Long last = lastSequenceValue(sequence.id());
    return new SequencePosition(last == null ? sequence.start() : last, last != null);
  }

  /// The context in which the session formats values.
  default EvaluationContext values() {
    return EvaluationContext.NONE;
  }

  /// Passes a notice to the asking session, if there is one.
  default void report(IgnoredNotice notice) {}

  /// When this node started, in microseconds since 1970; null if unknown.
  default @Nullable Long startedMicros() {
    return null;
  }

  /// The time, in microseconds since 1970; null without a session.
  default @Nullable Long nowMicros() {
    return null;
  }

  /// The subscriptions of all databases.
  default List<SubscriptionStatus> subscriptions() {
    return List.of();
  }

  default List<SlotStatus> slots() {
    return List.of();
  }

  /// The tables of all databases that have a TTL.
  default List<TtlStatus> ttls() {
    return List.of();
  }

  /// The holds on history, by name.
  default List<HoldStatus> holds() {
    return List.of();
  }

  default List<NodeStatus> nodes() {
    return List.of();
  }

  default List<ClusterSettingRow> clusterSettings() {
    return List.of();
  }

  /// Empty without a running node.
  default Optional<PlacementState> placement() {
    return Optional.empty();
  }

  default NodeMetrics metrics() {
    return new NodeMetrics(List.of(), null);
  }

  /// The ranges of the cluster, in the order of their keys.
  default List<RangeStatus> ranges() {
    return List.of();
  }

  /// The uncompressed bytes of an index; those of the primary index are the table's rows.
  default long sizeBytes(TableDescriptor table, IndexDescriptor index) {
    return 0;
  }

  /// The row counts that the table's ranges report, or null if they cannot.
  default @Nullable RowCounts rowCounts(TableDescriptor table) {
    return null;
  }

  /// @param dead old versions and deletions that garbage collection has not yet removed
  record RowCounts(long live, long dead) {}

  default StatisticsPort statistics() {
    return StatisticsPort.NONE;
  }

  /// The named statements of the asking session.
  default List<Prepared> preparedStatements() {
    return List.of();
  }

  default List<OpenCursor> cursors() {
    return List.of();
  }

  default List<LargeObject> largeObjects() {
    return List.of();
  }

  /// One row of `pg_largeobject_metadata`.
  record LargeObject(long oid, String owner, List<Privilege> privileges) {}

  /// One row of `pg_prepared_statements`. The time is microseconds since 2000-01-01 UTC.
  ///
  /// @param fromSql PREPARE, not the protocol
  record Prepared(
      String name,
      String sql,
      long preparedMicros,
      List<SqlType> types,
      @Nullable List<SqlType> results,
      boolean fromSql) {}

  /// One row of `pg_cursors`. The time is microseconds since 2000-01-01 UTC.
  record OpenCursor(
      String name,
      String sql,
      boolean holdable,
      boolean binary,
      boolean scrollable,
      long createdMicros) {}

  /// One row of `massif_internal.massif_nodes`.
  ///
  /// @param status `up`, `down`, `draining` or `decommissioning`

  record NodeStatus(
      long nodeId,
      String sqlAddress,
      String rpcAddress,
      String httpAddress,
      Locality locality,
      String version,
      String status,
      boolean current,
      RuleVersions rules) {}

  /// One row of `massif_internal.massif_ranges`.
  ///
  /// @param tableName qualified; null for a range of the system
  /// @param leaseholder id of the node, null if nobody holds the lease
  /// @param replicas ids of the nodes that have a copy
  /// @param sizeBytes -1 if unknown
  /// @param state `ok`, `under_replicated` or `unavailable`
  /// @param activity null if unknown
  record RangeStatus(
      long rangeId,
      String startKey,
      String endKey,
      @Nullable String tableName,
      @Nullable Long leaseholder,
      List<Long> replicas,
      long sizeBytes,
      String state,
      @Nullable RangeActivity activity) {
    public KeySpan span() {
      HexFormat hex = HexFormat.of();
      return new KeySpan(new Key(hex.parseHex(startKey)), new Key(hex.parseHex(endKey)));
    }
  }

  /// One row of `pg_settings`.
  ///
  /// @param unit null if the setting has none
  /// @param context when it may change: `user`, `superuser`, `postmaster`, `internal` ...
  /// @param type `bool`, `integer`, `real`, `string` or `enum`
  record Setting(
      String name,
      String value,
      @Nullable String unit,
      String category,
      String description,
      String context,
      String type,
      String defaultValue) {}

  /// One row of `pg_stat_activity`. Times are microseconds since 2000-01-01 UTC.
  ///
  /// @param state `active`, `idle`, `idle in transaction`, `idle in transaction (aborted)`
  /// @param progress of the running statement; null if it reports none
  record SessionActivity(
      int processId,
      long databaseId,
      String user,
      String applicationName,
      @Nullable String clientAddress,
      int clientPort,
      long startedMicros,
      @Nullable Long transactionStartedMicros,
      @Nullable Long queryStartedMicros,
      String state,
      String query,
      @Nullable Progress progress) {}

  /// A state with nothing in it, for planning alone and for tests.
  static SystemState empty() {
    return new SystemState() {
      @Override
      public List<Setting> settings() {
        return List.of();
      }

      @Override
      public List<SessionActivity> sessions() {
        return List.of();
      }

      @Override
      public long estimatedRows(long tableId) {
        return -1;
      }

      @Override
      public @Nullable Long lastSequenceValue(long sequenceId) {
        return null;
      }
    };
  }
}
