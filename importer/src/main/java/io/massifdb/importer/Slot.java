package io.massifdb.importer;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/// What the import adds to the source: a replication slot and a publication of one name.
///
/// The name depends on the source alone, so an import can be abandoned when its target is lost.
final class Slot {
  private static final Duration RELEASE_WAIT_MAX = Duration.ofSeconds(30);
  private static final String IN_USE = "55006";
  private static final String WRONG_STATE = "55000";

  private final Server source;
  private final Server admin;
  private final String name;

  Slot(Servers servers, String databaseOid) {
    this.source = servers.source();
    this.admin = servers.sourceAdmin();
    this.name = "massif_import_" + databaseOid;
  }

  String name() {
    return name;
  }

  private String row() {
    return " FROM pg_replication_slots WHERE slot_name = '" + name + "'";
  }

  boolean exists() throws ImportException {
    return admin.holds("EXISTS (SELECT" + row() + ")");
  }

  boolean hasPublication() throws ImportException {
    return source.holds("EXISTS (SELECT FROM pg_publication WHERE pubname = '" + name + "')");
  }

  /// Whether the publication belongs to the import with this id.
  boolean isPublishedFor(String id) throws ImportException {
    return source
        .value(
            "SELECT obj_description(oid, 'pg_publication') FROM pg_publication WHERE pubname = '%s'"
                .formatted(name))
        .equals(id);
  }

  /// The tables are listed by name. Under FOR ALL TABLES, the application's UPDATE of a new table
  /// without a replica identity would fail.
  ///
  /// A table may have changed since the report. The publication's locks keep out further changes
  /// until it commits, so the check in between is final.
  void publish(String id) throws ImportException {
    List<Table> tables = Table.logged(source);
    String list =
        tables.stream().map(table -> "ONLY " + table.name()).collect(Collectors.joining(", "));
    try (Server session = source.another()) {
      session.run(
          "BEGIN; CREATE PUBLICATION %s%s; COMMENT ON PUBLICATION %s IS %s"
              .formatted(
                  name, tables.isEmpty() ? "" : " FOR TABLE " + list, name, Sql.literal(id)));
      Report report = new Report(false);
      ReplicaIdentities.check(session, report);
      report.requireNoBlocker();
      session.run("COMMIT");
    }
  }

  /// Returns a position in the WAL that follows every commit so far. The commit of the message
  /// flushes the WAL, without which the source would not send commits that were asynchronous.
  String mark() throws ImportException {
    return source.value(
        "SET LOCAL synchronous_commit = local;"
            + " SELECT pg_logical_emit_message(true, 'massif_import', '')");
  }

  /// Whether the subscriber has reported everything before the mark as applied and durable.
  boolean hasConfirmed(String mark) throws ImportException {
    return source.holds("confirmed_flush_lsn >= '" + mark + "'" + row());
  }

  /// The amount of WAL that the subscriber has not confirmed, for people.
  String backlog() throws ImportException {
    return source.value(
        "SELECT pg_size_pretty(greatest(0, pg_current_wal_lsn() - confirmed_flush_lsn))" + row());
  }

  /// Nobody reads the slot while the tables are copied, and `idle_replication_slot_timeout` would
  /// invalidate it. Advancing it to where it is counts as a use, and skips no change.
  void keepInUse() throws ImportException {
    try {
      source.run(
          """
          SELECT pg_replication_slot_advance(slot_name, confirmed_flush_lsn)
          FROM (SELECT *, to_jsonb(s) ->> 'inactive_since' AS since FROM pg_replication_slots s) s,
            CAST(current_setting('idle_replication_slot_timeout', true) AS interval) patience
          WHERE slot_name = '%s' AND NOT active AND patience > '0' AND wal_status <> 'lost'
            AND since::timestamptz < now() - patience / 4\
          """
              .formatted(name));
    } catch (ImportException e) {
      // With either error the subscription has taken the slot, or moved it, in the meantime.
      if (!e.sqlState().equals(IN_USE) && !e.sqlState().equals(WRONG_STATE)) {
        throw e;
      }
    }
  }

  void requireUsable() throws ImportException {
    if (!source.holds("wal_status IS DISTINCT FROM 'lost'" + row())) {
      throw new ImportException(
          "the source's slot "
              + name
              + " is gone, was idle for too long or has lost its WAL, so changes are missing; start"
              + " again after --abandon");
    }
  }

  /// Ends a sender that still uses it.
  void drop() throws ImportException {
    Stopwatch waited = new Stopwatch();
    while (true) {
      try {
        admin.run("SELECT pg_terminate_backend(active_pid)" + row());
        admin.run("SELECT pg_drop_replication_slot(slot_name)" + row());
        return;
      } catch (ImportException e) {
        if (!e.sqlState().equals(IN_USE) || waited.isPast(RELEASE_WAIT_MAX)) {
          throw e;
        }
        Stopwatch.pause(Duration.ofMillis(50));
      }
    }
  }

  void dropPublication() throws ImportException {
    source.run("DROP PUBLICATION IF EXISTS " + name);
  }
}
