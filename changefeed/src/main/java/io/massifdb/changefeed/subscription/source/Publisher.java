package io.massifdb.changefeed.subscription.source;

import static java.util.Objects.requireNonNull;

import io.massifdb.cluster.job.Pauses;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.value.Lsns;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A session on the publisher, with the questions and commands that a subscriber has for it.
public final class Publisher implements AutoCloseable {
  /// These make the text of values exact and independent of the publisher's defaults.
  private static final List<Map.Entry<String, String>> TEXT_SETTINGS =
      List.of(
          Map.entry("DateStyle", "ISO, MDY"),
          Map.entry("IntervalStyle", "postgres"),
          Map.entry("extra_float_digits", "3"),
          Map.entry("bytea_output", "hex"));

  /// Streams ignore policies, so a copy that a policy would filter must fail.
  private static final String SETTINGS =
      """
      SET lc_monetary = 'C'; SET search_path = pg_catalog; SET row_security = off;
      SET statement_timeout = 0; SET lock_timeout = 0; SET idle_in_transaction_session_timeout = 0
      """;

  private static final Backoff POSITION =
      Backoff.constant("subscription-position", Duration.ofMillis(10));

  /// PostgreSQL writes a commit out within three times `wal_writer_delay`, which is at most 10 s.
  private static final int POSITION_ATTEMPTS = 3000;

  private static final Backoff SLOT_IN_USE =
      Backoff.constant("subscription-slot", Duration.ofMillis(100));
  private static final int SLOT_ATTEMPTS = 30;

  /// What a publisher reports for a snapshot whose exporter is gone. MassifDB gives the first
  /// state. PostgreSQL gives any of them, depending on its version and on the moment.
  private static final Set<SqlState> SNAPSHOT_LOST =
      Set.of(
          SqlState.INVALID_PARAMETER_VALUE,
          SqlState.UNDEFINED_OBJECT,
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);

  private final ConnectionInfo info;
  private final Publishers.Connection connection;
  private final int version;

  /// A slot's starting point.
  ///
  /// @param name for SET TRANSACTION SNAPSHOT; it shows the transactions that commit before `lsn`
  public record Snapshot(String name, long lsn) {}

  private Publisher(ConnectionInfo info, Publishers.Connection connection) {
    this.info = info;
    this.connection = connection;
    connection.query(SETTINGS);
    this.version = Integer.parseInt(field(connection.query("SHOW server_version_num"), 0)) / 10_000;
    if (version >= 17) {
      connection.query("SET transaction_timeout = 0");
    }
  }

  /// @throws SqlException 08006 whatever keeps it from logging in, as in PostgreSQL
  public static Publisher connect(
      Publishers publishers, ConnectionInfo info, boolean replication, Runnable cancelled) {
    Publishers.Connection connection;
    try {
      connection = publishers.connect(info, replication, cancelled);
    } catch (SqlException e) {
      cancelled.run();
      throw new SqlException(
          SqlState.CONNECTION_FAILURE, "could not connect to the publisher: " + e.message());
    }
    try {
      return new Publisher(info, connection);
    } catch (RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  public Publishers.Connection connection() {
    return connection;
  }

  /// Prepares the session to send values, and returns the settings that decide their texts.
  public Map<String, String> chooseTextSettings() {
    Map<String, String> settings = new LinkedHashMap<>();
    TEXT_SETTINGS.forEach(it -> settings.put(it.getKey(), it.getValue()));
    settings.put("TimeZone", PublisherTimeZone.of(info, connection));
    List<String> statements = new ArrayList<>();
    settings.forEach(
        (name, value) -> statements.add("SET " + name + " = " + Quoting.literal(value)));
    connection.query(String.join("; ", statements));
    return settings;
  }

  /// Makes `pg_current_wal_lsn()` pass every position that a slot has confirmed so far. An idle
  /// PostgreSQL needs a commit for that, which writes no row. Returns false if it is a standby, or
  /// if its position stays.
  public boolean advancePosition(Clock clock, Runnable cancelled) {
    if (connection.query("SELECT 1 WHERE NOT pg_is_in_recovery()").isEmpty()) {
      return false;
    }
    long start = position();
    for (int attempt = 1; position() == start; attempt++) {
      if (attempt == 1) {
        connection.query("SELECT txid_current()");
      } else if (attempt == POSITION_ATTEMPTS) {
        return false;
      }
      cancelled.run();
      Pauses.pause(clock, POSITION, attempt);
    }
    return true;
  }

  private long position() {
    return Lsns.parse(field(connection.query("SELECT pg_current_wal_lsn()"), 0));
  }

  /// Identifies the publisher's cluster, within which its positions have a meaning.
  public String systemId() {
    return field(connection.query("IDENTIFY_SYSTEM"), 0);
  }

  /// Returns those of the publications that do not exist.
  public List<String> missing(List<String> publications) {
    List<String> missing = new ArrayList<>(publications);
    connection
        .query("SELECT pubname FROM pg_publication WHERE pubname IN " + list(publications))
        .forEach(row -> missing.remove(row.getFirst()));
    return missing;
  }

  /// Returns the tables of the publications. A partition is left out if one of them sends its rows
  /// as those of a table above it.
  public List<SourceTable> tables(List<String> publications) {
    String sql =
        """
        SELECT c.oid, t.schemaname, t.tablename, c.relkind, t.pubname, %s, a.attname, %s
        FROM pg_publication_tables t
        JOIN pg_namespace n ON n.nspname = t.schemaname
        JOIN pg_class c ON c.relnamespace = n.oid AND c.relname = t.tablename
        LEFT JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped %s %s
        WHERE t.pubname IN %s ORDER BY t.schemaname, t.tablename, t.pubname, a.attnum
        """
            .formatted(
                version >= 15 ? "t.rowfilter" : "NULL",
                version >= 18 ? "nullif(a.attgenerated, '')" : "NULL",
                // From version 18 on, attnames says which generated columns are published.
                version >= 12 && version < 18 ? "AND a.attgenerated = ''" : "",
                version >= 15 ? "AND a.attname = ANY (t.attnames)" : "",
                list(publications));
    Map<String, List<List<@Nullable String>>> byOid = new LinkedHashMap<>();
    for (List<@Nullable String> row : connection.query(sql)) {
      byOid.computeIfAbsent(requireNonNull(row.getFirst()), _ -> new ArrayList<>()).add(row);
    }
    Map<String, String> parents = partitionParents();
    List<SourceTable> tables = new ArrayList<>();
    for (Map.Entry<String, List<List<@Nullable String>>> entry : byOid.entrySet()) {
      String above = parents.get(entry.getKey());
      while (above != null && !byOid.containsKey(above)) {
        above = parents.get(above);
      }
      if (above == null) {
        tables.add(table(entry.getValue()));
      }
    }
    return tables;
  }

  private Map<String, String> partitionParents() {
    Map<String, String> parents = new HashMap<>();
    for (List<@Nullable String> row :
        connection.query(
            "SELECT inhrelid, inhparent FROM pg_inherits JOIN pg_class c ON c.oid = inhrelid"
                + " WHERE c.relispartition")) {
      parents.put(requireNonNull(row.get(0)), requireNonNull(row.get(1)));
    }
    return parents;
  }

  private static SourceTable table(List<List<@Nullable String>> rows) {
    Map<String, List<String>> columns = new LinkedHashMap<>();
    Set<String> filters = new LinkedHashSet<>();
    boolean allRows = false;
    for (List<@Nullable String> row : rows) {
      List<String> names =
          columns.computeIfAbsent(requireNonNull(row.get(4)), _ -> new ArrayList<>());
      Optional.ofNullable(row.get(6)).ifPresent(names::add);
      Optional.ofNullable(row.get(5)).ifPresent(it -> filters.add("(" + it + ")"));
      allRows |= row.get(5) == null;
    }
    if (Set.copyOf(columns.values()).size() > 1) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot use different column lists for table \"%s.%s\" in different publications"
              .formatted(field(rows, 1), field(rows, 2)));
    }
    return new SourceTable(
        field(rows, 1),
        field(rows, 2),
        field(rows, 3).equals("p"),
        columns.values().iterator().next(),
        Each.any(rows, row -> row.get(7) != null),
        allRows ? null : String.join(" OR ", filters));
  }

  /// An older publisher would also send the changes that the subscription wants left out.
  public void requireOrigins(boolean localOnly) {
    requireVersion(localOnly ? 16 : 0, "origin = none");
  }

  public void requireFailover(boolean failover) {
    requireVersion(failover ? 17 : 0, "failover");
  }

  private void requireVersion(int needed, String option) {
    if (version < needed) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "%s needs a publisher of PostgreSQL %d or later".formatted(option, needed));
    }
  }

  public void createSlot(String slot, boolean failover) {
    String options = failover ? "(FAILOVER, SNAPSHOT 'nothing')" : "NOEXPORT_SNAPSHOT";
    connection.query(
        "CREATE_REPLICATION_SLOT " + Names.quoted(slot) + " LOGICAL pgoutput " + options);
  }

  public void setFailover(String slot, boolean failover) {
    requireFailover(true);
    connection.query(
        "ALTER_REPLICATION_SLOT %s (FAILOVER %s)".formatted(Names.quoted(slot), failover));
  }

  public void dropSlot(String slot) {
    connection.query("DROP_REPLICATION_SLOT " + Names.quoted(slot));
  }

  /// Exports a snapshot through a temporary slot. It lasts until this session's next command.
  public Snapshot exportSnapshot(String slot) {
    List<List<@Nullable String>> created =
        connection.query(
            "CREATE_REPLICATION_SLOT "
                + Names.quoted(slot)
                + " TEMPORARY LOGICAL pgoutput EXPORT_SNAPSHOT");
    return new Snapshot(field(created, 2), Lsns.parse(field(created, 1)));
  }

  /// Begins a transaction that reads the snapshot.
  ///
  /// @throws SqlException 08006 if the exporting session has ended. The snapshot ends with that
  ///   connection, so the subscriber must try again instead of blaming its data.
  public void read(Snapshot snapshot) {
    var _ = chooseTextSettings();
    connection.query("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY");
    try {
      connection.query("SET TRANSACTION SNAPSHOT " + Quoting.literal(snapshot.name()));
    } catch (SqlException e) {
      if (!SNAPSHOT_LOST.contains(e.state())) {
        throw e;
      }
      throw new SqlException(
          SqlState.CONNECTION_FAILURE,
          "lost the publisher's session that exported the snapshot: " + e.message());
    }
  }

  /// Asks for the transactions that commit at or after the position, each after its commit.
  ///
  /// A former reader holds the slot until the publisher notices that it is gone, so this waits for
  /// a moment before it fails with 55006.
  public void beginStream(
      String slot,
      long lsn,
      List<String> publications,
      boolean binary,
      boolean localOnly,
      Clock clock) {
    requireOrigins(localOnly);
    String names = String.join(",", Each.map(publications, Names::quoted));
    String command =
        "START_REPLICATION SLOT %s LOGICAL %s (proto_version '1', publication_names '%s'%s%s)"
            .formatted(
                Names.quoted(slot),
                Lsns.format(lsn),
                names.replace("'", "''"),
                binary && version >= 14 ? ", binary 'true'" : "",
                localOnly ? ", origin 'none'" : "");
    for (int attempt = 1; ; attempt++) {
      try {
        connection.beginStream(command);
        return;
      } catch (SqlException e) {
        if (!e.state().equals(SqlState.OBJECT_IN_USE) || attempt == SLOT_ATTEMPTS) {
          throw e;
        }
      }
      Pauses.pause(clock, SLOT_IN_USE, attempt);
    }
  }

  private static String list(List<String> names) {
    return "(" + String.join(", ", Each.map(names, Quoting::literal)) + ")";
  }

  private static String field(List<List<@Nullable String>> rows, int column) {
    String value =
        rows.isEmpty() || rows.getFirst().size() <= column ? null : rows.getFirst().get(column);
    if (value == null) {
      throw new SqlException(SqlState.PROTOCOL_VIOLATION, "invalid response from the publisher");
    }
    return value;
  }

  @Override
  public void close() {
    connection.close();
  }
}
