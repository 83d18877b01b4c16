package io.massifdb.fuzzer.interleaving;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Server;
import io.massifdb.fuzzer.interleaving.Interleaving.Step;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Wait;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The connections that play interleavings on one server, and one that watches them. Confined to
/// one thread, which lends a connection to another for the time of a statement.
public final class InterleavingSite implements AutoCloseable {
  private static final Pattern URL = Pattern.compile("jdbc:(massif|postgresql)://([^/?]+)(/.*)");

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Server> connections = new ArrayList<>();
  private final List<String> processIds = new ArrayList<>();
  private final Server observer;
  private String isolation = "";
  private OptionalInt preparing = OptionalInt.empty();

  /// Deals the hosts of the URL to the connections in turn. They use PgJDBC, because MassifDB's
  /// driver chooses nodes by itself.
  public InterleavingSite(String url) throws SQLException {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      throw new SQLException("--interleavings needs URLs with //HOST:PORT[,HOST:PORT...]/DATABASE");
    }
    String port = parts.group(1).equals("massif") ? ":7432" : ":5432";
    List<String> urls =
        Stream.of(parts.group(2).split(",", -1))
            .map(host -> host.matches(".*:\\d+") ? host : host + port)
            .map(host -> "jdbc:postgresql://" + host + parts.group(3))
            .toList();
    observer = new Server(urls.getFirst(), Server.properties());
    for (int i = 0; i < Interleaving.CONNECTIONS_MAX; i++) {
      connections.add(new Server(urls.get(i % urls.size()), Server.properties()));
    }
  }

  Server observer() {
    return observer;
  }

  boolean preparesTransactions() throws CrossDifference {
    return !CrossDifference.require(observer, "SHOW max_prepared_transactions").contains("0");
  }

  void prepare(Interleaving tested) throws CrossDifference {
    preparing = InterleavingPrepared.connectionOf(tested);
    if (!isolation.equals(tested.isolation())) {
      processIds.clear();
      for (Server connection : connections) {
        CrossDifference.require(
            connection, "SET default_transaction_isolation = '" + tested.isolation() + "'");
        processIds.addAll(CrossDifference.require(connection, "SELECT pg_backend_pid()"));
      }
      isolation = tested.isolation();
    }
    CrossDifference.require(
        observer,
        "DROP SCHEMA IF EXISTS fuzz CASCADE; CREATE SCHEMA fuzz;\n"
            + InterleavingSchema.script(tested));
    if (tested.mentions("part_")) {
      // PostgreSQL locks a partition's parent only the first time that a connection needs its
      // bounds.
      for (Server connection : connections) {
        CrossDifference.require(
            connection,
            "SELECT pg_get_partition_constraintdef('part_a'::regclass),"
                + " pg_get_partition_constraintdef('part_b'::regclass)");
      }
    }
  }

  CompletableFuture<Outcome> send(Step step) {
    Server connection = connections.get(step.connection());
    return CompletableFuture.supplyAsync(() -> connection.runUntyped(step.sql()), threads);
  }

  /// @param seesRowQueues whether to ask for PostgreSQL's tuple locks too
  Map<Integer, Wait> waits(Set<Integer> running, boolean seesRowQueues) throws CrossDifference {
    String column =
        "array_to_string(pg_blocking_pids($p), ',')"
            + (seesRowQueues ? ", ',', (SELECT wait_event FROM pg_stat_get_activity($p))" : "");
    String query =
        processIds.stream()
            .map(id -> column.replace("$p", id))
            .collect(Collectors.joining(", ';', ", "SELECT concat(", ")"));
    String[] answers = CrossDifference.require(observer, query).getFirst().split(";", -1);
    Map<Integer, Wait> waits = new TreeMap<>();
    for (int connection : running) {
      List<String> words = List.of(answers[connection].split(",", -1));
      Set<Integer> blockers =
          words.stream()
              .filter(processIds::contains)
              .map(processIds::indexOf)
              .collect(Collectors.toCollection(HashSet::new));
      if (words.contains("0")) {
        preparing.ifPresent(blockers::add);
      }
      waits.put(connection, new Wait(blockers, words.contains("tuple")));
    }
    return waits;
  }

  boolean waitsForRow(int connection) throws CrossDifference {
    String query =
        "SELECT pid FROM pg_locks WHERE NOT granted AND locktype IN ('transactionid', 'tuple')";
    return CrossDifference.require(observer, query).contains(processIds.get(connection));
  }

  /// The connections that hold or want ACCESS SHARE on the partitioned table.
  Set<Integer> readersOfParent() throws CrossDifference {
    return CrossDifference.require(
            observer,
            "SELECT pid FROM pg_locks WHERE relation = to_regclass('part') AND mode ="
                + " 'AccessShareLock'")
        .stream()
        .filter(processIds::contains)
        .map(processIds::indexOf)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /// PostgreSQL 15.18 and 18.6 let an upsert change a row that its view hides. 15.20 and MassifDB
  /// refuse.
  boolean upsertsHiddenRows() throws CrossDifference {
    CrossDifference.require(
        observer,
        "BEGIN; CREATE TEMP TABLE hidden (id int PRIMARY KEY); INSERT INTO hidden VALUES (1);"
            + " CREATE TEMP VIEW hiding AS SELECT id FROM hidden WHERE id > 1");
    Outcome upsert =
        observer.run("INSERT INTO hiding VALUES (1) ON CONFLICT (id) DO UPDATE SET id = 2");
    CrossDifference.require(observer, "ROLLBACK");
    return upsert instanceof Outcome.Count;
  }

  List<String> rows(Interleaving tested) {
    List<String> lines = new ArrayList<>();
    for (String name : InterleavingSchema.names(tested)) {
      Outcome outcome = observer.runUntyped("SELECT * FROM " + name);
      if (outcome instanceof Outcome.Rows rows) {
        rows.rows().forEach(row -> lines.add(name + " " + row));
      } else if (outcome instanceof Outcome.Failure failure) {
        lines.add(name + " ERROR " + failure.state());
      }
    }
    return lines.stream().sorted().toList();
  }

  void cancel(int connection) {
    observer.run("SELECT pg_cancel_backend(" + processIds.get(connection) + ")");
  }

  /// Frees what a case that ended badly may hold. No statement may be running.
  void release() {
    for (Server connection : connections) {
      connection.run("ROLLBACK");
      connection.runUntyped(Interleaving.UNLOCK_ALL);
    }
    observer.run(InterleavingPrepared.ROLLBACK);
    // A connection that broke comes back with another process id and the default level.
    isolation = "";
  }

  @Override
  public void close() {
    threads.close();
    connections.forEach(Server::close);
    observer.close();
  }
}
