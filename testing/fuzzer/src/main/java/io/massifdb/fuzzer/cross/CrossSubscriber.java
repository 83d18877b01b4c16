package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.compare.CrossDifference.require;
import static io.massifdb.fuzzer.cross.CrossServers.COPY;

import io.massifdb.fuzzer.compare.CrossContents;
import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Server;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/// A database that subscribes to all tables of a case in MassifDB.
///
/// In PostgreSQL its tables have the published columns and the unique and exclusion keys of the
/// source, so a change that arrives out of order stops it. In MassifDB it is a standby, which has
/// the source's whole schema.
final class CrossSubscriber implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(25);

  /// Finds the statements that give a replica identity to the tables without one.
  static final String IDENTITIES =
      """
      SELECT format('ALTER TABLE public.%I REPLICA IDENTITY FULL', relname) FROM pg_class c
      WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'p') AND NOT EXISTS
        (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary AND indimmediate)
      ORDER BY relname\
      """;

  /// A row in this table tells the subscriber that it has everything.
  static final String END_MARK = "CREATE TABLE finished (id int PRIMARY KEY)";

  /// Marks the publication to which MassifDB subscribes.
  static final String FOR_STANDBY = "/* for a standby */";

  private static final String STORED =
      "SELECT 'public.' || relname FROM pg_class WHERE relnamespace = 'public'::regnamespace"
          + " AND relkind IN ('r', 'p') AND NOT relispartition ORDER BY 1";

  /// The source has sent what its triggers wrote, so they must not fire again. Ordinary ones stay.
  private static final String SILENCED =
      "SELECT format('ALTER TABLE %s DISABLE TRIGGER %I', tgrelid::regclass, tgname)"
          + " FROM pg_trigger WHERE tgenabled IN ('A', 'R')";

  /// The source's old rows may violate a NOT VALID check or NOT NULL, which would stop the first
  /// copy as it does in PostgreSQL. So the standby gets them after that copy, as its manual says.
  private static final String UNVALIDATED =
      " FROM pg_constraint WHERE contype IN ('c', 'n') AND conrelid <> 0 AND NOT convalidated"
          + " AND coninhcount = 0";

  private static final String DROPPED_CHECKS =
      "SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname)"
          + UNVALIDATED;

  private static final String ADDED_CHECKS =
      "SELECT format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname,"
          + " pg_get_constraintdef(oid))"
          + UNVALIDATED;

  private static final String PUBLISHED =
      """
      WITH published AS MATERIALIZED
        (SELECT format('public.%I', tablename) AS name FROM pg_publication_tables),
      columns AS (
        SELECT name, string_agg(attname, ', ' ORDER BY attnum) AS names,
          string_agg(attname || ' ' || CASE WHEN typnamespace = 'public'::regnamespace THEN 'text'
            ELSE format_type(atttypid, atttypmod) END, ', ' ORDER BY attnum) AS definitions
        FROM published JOIN pg_attribute ON attrelid = name::regclass
          JOIN pg_type t ON t.oid = atttypid
        WHERE attnum > 0 AND attgenerated = '' GROUP BY name)
      """;

  private static final String TABLES =
      PUBLISHED + "SELECT format('CREATE TABLE %s (%s)', name, definitions) FROM columns";

  private static final String KEYS =
      PUBLISHED
          + """
          SELECT coalesce('ALTER TABLE ' || name || ' ADD ' || pg_get_constraintdef(c.oid),
            pg_get_indexdef(indexrelid))
          FROM published JOIN pg_index ON indrelid = name::regclass
            LEFT JOIN pg_constraint c ON conindid = indexrelid AND contype <> 'f'
          WHERE (indisunique OR indisexclusion) AND indimmediate\
          """;

  /// The subscriber's tables do not inherit, so a child's rows count for the child alone.
  private static final String QUERIES =
      PUBLISHED
          + """
          SELECT format('SELECT concat(%L, ROW(%s)) FROM %s %s', name, names,
            CASE relkind WHEN 'r' THEN 'ONLY' END, name)
          FROM columns JOIN pg_class ON pg_class.oid = name::regclass\
          """;

  private final CrossServers servers;
  private final Server source;
  private CrossServers.Site site;
  private Server subscriber;
  private List<String> standbyTables = List.of();
  private String query = "";
  private boolean created;

  CrossSubscriber(CrossServers servers, Server source) {
    this.servers = servers;
    this.source = source;
    this.site = servers.postgres();
    this.subscriber = site.connect(COPY);
  }

  static String publication(boolean viaRoot, boolean standby) {
    return "CREATE PUBLICATION fuzz FOR ALL TABLES WITH (publish_via_partition_root = "
        + viaRoot
        + (standby ? ") " + FOR_STANDBY : ")");
  }

  /// Creates the tables as PostgreSQL's side of the case has them, and waits for their first copy.
  void start(Server model) throws CrossDifference {
    require(servers.postgres().admin(), "CREATE DATABASE " + COPY);
    created = true;
    require(subscriber, "CREATE EXTENSION btree_gist");
    for (String definitions : List.of(TABLES, KEYS)) {
      require(subscriber, String.join("; ", require(model, definitions)));
    }
    query = String.join(" UNION ALL ", require(model, QUERIES));
    subscribe();
  }

  /// Subscribes in an emptied clone of the source, and waits for the first copy.
  void startStandby() throws CrossDifference {
    site = servers.massif();
    subscriber = site.connect(COPY);
    require(site.admin(), "CREATE DATABASE " + COPY + " TEMPLATE " + CrossServers.DATABASE);
    created = true;
    runAll(require(subscriber, SILENCED));
    List<String> addedChecks = require(subscriber, ADDED_CHECKS);
    runAll(require(subscriber, DROPPED_CHECKS));
    standbyTables = require(subscriber, STORED);
    require(subscriber, "DROP PUBLICATION fuzz; SET session_replication_role = replica");
    require(subscriber, "TRUNCATE " + String.join(", ", standbyTables));
    query = CrossContents.query(standbyTables);
    subscribe();
    runAll(addedChecks);
  }

  private void runAll(List<String> statements) throws CrossDifference {
    for (String sql : statements) {
      require(subscriber, sql);
    }
  }

  private void subscribe() throws CrossDifference {
    String login =
        servers.massif().login().entrySet().stream()
            .map(it -> it.getKey() + "='" + it.getValue().replaceAll("['\\\\]", "\\\\$0") + "'")
            .collect(Collectors.joining(" "));
    String subscribe =
        "CREATE SUBSCRIPTION fuzz CONNECTION '%s dbname=%s' PUBLICATION fuzz WITH (disable_on_error)"
            .formatted(login.replace("'", "''"), CrossServers.DATABASE);
    // The statement may hold a password, so the report leaves it out.
    if (subscriber.run(subscribe) instanceof Outcome.Failure failure) {
      throw new CrossDifference("CREATE SUBSCRIPTION fails", failure.text());
    }
    await("NOT EXISTS (SELECT FROM pg_subscription_rel WHERE srsubstate NOT IN ('s', 'r'))");
  }

  void compare() throws CrossDifference {
    if (created) {
      require(source, "INSERT INTO finished VALUES (1)");
      await("EXISTS (SELECT FROM finished)");
      CrossDifference.requireEqual(
          "subscriber's rows",
          "the source",
          require(source, query),
          "the subscriber",
          require(subscriber, query));
      CrossContents.check(subscriber, standbyTables, "CHECK TABLE of the standby");
    }
  }

  private void await(String condition) throws CrossDifference {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (require(subscriber, "SELECT 1 WHERE " + condition).isEmpty()) {
      if (require(subscriber, "SELECT 1 FROM pg_subscription WHERE subname = 'fuzz' AND subenabled")
          .isEmpty()) {
        throw new CrossDifference("subscriber stops", lastError());
      }
      if (System.nanoTime() - deadline > 0) {
        throw new CrossDifference(
            "subscriber lags", "It did not reach: " + condition + "\n" + lastError());
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  private String lastError() throws CrossDifference {
    return standbyTables.isEmpty()
        ? "PostgreSQL's log has any error."
        : String.join(
            "\n", require(subscriber, "SELECT concat(last_error) FROM pg_stat_subscription"));
  }

  /// Drops the subscriber that an interrupted run has left. Its publisher may be gone.
  static void dropAbandoned(CrossServers.Site site) throws CrossDifference {
    try (Server abandoned = site.connect(COPY)) {
      abandoned.run("ALTER SUBSCRIPTION fuzz DISABLE");
      abandoned.run("ALTER SUBSCRIPTION fuzz SET (slot_name = NONE)");
      abandoned.run("DROP SUBSCRIPTION fuzz");
    }
    site.drop(COPY);
  }

  @Override
  public void close() throws CrossDifference {
    if (created) {
      try (Server open = subscriber) {
        require(open, "DROP SUBSCRIPTION IF EXISTS fuzz");
      }
      site.drop(COPY);
    }
  }
}
