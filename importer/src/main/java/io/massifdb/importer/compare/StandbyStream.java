package io.massifdb.importer.compare;

import io.massifdb.importer.ImportException;
import io.massifdb.importer.Server;
import io.massifdb.importer.Sql;
import io.massifdb.importer.Stopwatch;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The subscription by which a standby follows its primary: how far it is, and what it carries.
final class StandbyStream {
  private static final Duration POLL = Duration.ofMillis(20);

  /// Each table that holds rows, once with itself and once with each table of which it is a
  /// partition.
  private static final String LINEAGE =
      """
      WITH RECURSIVE above (leaf, id) AS (
        SELECT c.oid, c.oid %s AND relkind = 'r'
        UNION ALL SELECT leaf, inhparent FROM above JOIN pg_inherits ON inhrelid = id
          JOIN pg_class part ON part.oid = id AND part.relispartition)
      SELECT leaf::regclass::text, id::regclass::text FROM above\
      """
          .formatted(Definitions.RELATIONS);

  private final Server primary;
  private final Server standby;
  private final String id;
  private final String name;
  private final String slot;

  /// At `standbyTime` the standby had the primary's commits before `position`, and no others.
  ///
  /// @param applied the position that the subscription had stored then
  record Point(StreamPosition position, StreamPosition applied, String standbyTime) {}

  private StandbyStream(Server primary, Server standby, List<String> subscription) {
    this.primary = primary;
    this.standby = standby;
    this.id = subscription.get(0);
    this.name = subscription.get(1);
    this.slot = subscription.get(2);
  }

  /// @param wanted the subscription's name, or null for the only one
  static StandbyStream find(Server primary, Server standby, @Nullable String wanted)
      throws ImportException {
    List<List<String>> found =
        standby.rows(
            "SELECT s.oid, subname, subslotname FROM pg_subscription s JOIN pg_database d ON d.oid"
                + " = subdbid WHERE datname = current_database()"
                + (wanted == null ? "" : " AND subname = " + Sql.literal(wanted)));
    if (found.isEmpty()) {
      throw new ImportException(
          "the standby's database %s has no subscription%s"
              .formatted(
                  standby.database(),
                  wanted == null
                      ? "; name the database in both addresses, and the primary first"
                      : " " + wanted));
    }
    if (found.size() > 1) {
      throw new ImportException(
          "the standby's database has several subscriptions; choose one with --subscription");
    }
    return new StandbyStream(primary, standby, found.getFirst());
  }

  /// Waits until the standby has all that the primary has now, and returns a point from then on.
  Point catchUp(Duration patience) throws ImportException {
    StreamPosition mark = StreamPosition.of(primary.value("SELECT pg_current_wal_lsn()"));
    for (Stopwatch waiting = new Stopwatch(); ; Stopwatch.pause(POLL)) {
      if (!standby.holds("subenabled FROM pg_subscription WHERE oid = " + id)) {
        throw new ImportException("the subscription " + name + " is disabled" + lastError());
      }
      StreamPosition confirmed = confirmed();
      Point point = confirmed.isBefore(mark) ? null : pin(confirmed);
      if (point != null) {
        return point;
      }
      if (waiting.isPast(patience)) {
        String error = lastError();
        throw new ImportException(
            "the standby has not caught up within %s s%s%s"
                .formatted(
                    patience.toSeconds(),
                    awaitedCopies(),
                    error.isEmpty() ? "; --wait allows more" : error));
      }
    }
  }

  /// Whether the primary has sent a transaction after the one that ended at `applied`.
  boolean hasAdvancedFrom(StreamPosition applied, Duration patience) throws ImportException {
    return applied.isBefore(catchUp(patience).applied());
  }

  private StreamPosition confirmed() throws ImportException {
    List<List<String>> rows =
        primary.rows(
            "SELECT coalesce(confirmed_flush_lsn, '0/0'), wal_status FROM pg_replication_slots"
                + " WHERE database = current_database() AND slot_name = "
                + Sql.literal(slot));
    if (rows.isEmpty()) {
      throw new ImportException(
          "the subscription %s does not follow the primary's database, which has no slot \"%s\""
              .formatted(name, slot));
    }
    if (rows.getFirst().get(1).equals("lost")) {
      throw new ImportException("the slot " + slot + " is lost; build the standby again");
    }
    return StreamPosition.of(rows.getFirst().getFirst());
  }

  /// Returns null if a table is not ready, or if the subscription has committed meanwhile.
  ///
  /// The applied position commits with the rows and never falls. If it is the same before and after
  /// a time, it is that of this time. It stands still while the stream is empty, when only the slot
  /// moves on. So the later of the two counts, provided that the slot was read first.
  private @Nullable Point pin(StreamPosition confirmed) throws ImportException {
    String states =
        "SELECT srsubstate, srrelid, srsublsn FROM pg_subscription_rel WHERE srsubid = %s ORDER BY 2"
            .formatted(id);
    List<List<String>> tables = standby.rows(states);
    if (!tables.stream().allMatch(table -> table.getFirst().equals("r"))) {
      return null;
    }
    String position =
        "(SELECT coalesce(remote_lsn, '0/0')::text FROM pg_replication_origin_status WHERE local_id"
            + " = "
            + id
            + ")";
    List<String> read = standby.rows(positionAroundTime(position)).getFirst();
    if (read.get(0).isEmpty()
        || !read.get(0).equals(read.get(2))
        || !tables.equals(standby.rows(states))) {
      return null;
    }
    StreamPosition applied = StreamPosition.of(read.get(0));
    return new Point(applied.isBefore(confirmed) ? confirmed : applied, applied, read.get(1));
  }

  private String awaitedCopies() throws ImportException {
    List<String> tables =
        standby.column(
            "SELECT srrelid::regclass::text FROM pg_subscription_rel WHERE srsubid = %s AND srsubstate IN ('i', 'd') ORDER BY 1 LIMIT 5"
                .formatted(id));
    return tables.isEmpty() ? "" : "; it has yet to copy " + String.join(", ", tables);
  }

  private String lastError() throws ImportException {
    String error = standby.value("SELECT last_error FROM pg_stat_subscription WHERE subid = " + id);
    // The hint offers to skip the transaction, after which a standby would differ.
    return error.isEmpty()
        ? ""
        : "; remove the cause of its last error, or copy the table again: "
            + error.lines().filter(it -> !it.startsWith("HINT:")).collect(Collectors.joining(" "));
  }

  /// Reports the tables whose next changes would not arrive, even if their rows are equal now.
  void checkTables(Server primaryThen, Server standbyThen, Findings findings)
      throws ImportException {
    String publications =
        standby
            .column("SELECT unnest(subpublications) FROM pg_subscription WHERE oid = " + id)
            .stream()
            .map(Sql::literal)
            .collect(Collectors.joining(", "));
    Set<String> sent = new HashSet<>(primaryThen.column(sentWhole(publications)));
    Set<String> subscribed =
        new HashSet<>(
            standbyThen.column(
                "SELECT srrelid::regclass::text FROM pg_subscription_rel WHERE srsubid = " + id));
    Set<String> published = new HashSet<>();
    Set<String> followed = new HashSet<>();
    List<List<String>> lineage = primaryThen.rows(LINEAGE);
    for (List<String> pair : lineage) {
      if (sent.contains(pair.get(1))) {
        published.add(pair.get(0));
        if (subscribed.contains(pair.get(1))) {
          followed.add(pair.get(0));
        }
      }
    }
    for (String table : lineage.stream().map(List::getFirst).distinct().sorted().toList()) {
      if (!published.contains(table)) {
        findings.differs(
            "stream of " + table,
            "the publications do not send all its rows, columns and kinds of change");
      } else if (!followed.contains(table)) {
        findings.differs(
            "stream of " + table, "the subscription lacks the table; REFRESH PUBLICATION adds it");
      }
    }
  }

  /// Reads the applied position before and after the standby's time, each in a transaction of its
  /// own. It is one message, so that the network's delay does not lie between them.
  private static String positionAroundTime(String position) {
    return """
    BEGIN; SELECT set_config('compare.position', %1$s, false); COMMIT;
    BEGIN; SELECT set_config('compare.time', massif_cluster_time()::text, false); COMMIT;
    SELECT current_setting('compare.position'), current_setting('compare.time'), %1$s\
    """
        .formatted(position);
  }

  /// The tables that the publications send whole, under their own name or under that of a root.
  private static String sentWhole(String publications) {
    return """
    SELECT c.oid::regclass::text
    FROM pg_publication_tables t JOIN pg_publication p USING (pubname)
      JOIN pg_namespace n ON n.nspname = t.schemaname
      JOIN pg_class c ON c.relnamespace = n.oid AND c.relname = t.tablename
    WHERE pubname IN (%s) AND rowfilter IS NULL AND NOT EXISTS (SELECT FROM pg_attribute
      WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
        AND attname <> ALL (attnames))
    GROUP BY c.oid
    HAVING bool_or(pubinsert) AND bool_or(pubupdate) AND bool_or(pubdelete)
      AND bool_or(pubtruncate)\
    """
        .formatted(publications);
  }
}
