package io.massifdb.benchmarks.comparison;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Takes loads through their steps on both systems. A load that fails is left out from then on.
final class Comparison {
  /// A pause that keeps a window's background work out of the other system's window.
  private static final Duration REST = Duration.ofMillis(100);

  /// PostgreSQL compiles nothing; it needs only its caches filled.
  private static final Duration CACHE_WARM_UP = Duration.ofMillis(500);

  /// The servers of one system, with the addresses that clients use.
  record Servers(String name, List<Endpoint> endpoints, Meter meter) {
    Servers atOneNode() {
      return new Servers(name, List.of(endpoints.getFirst()), meter);
    }
  }

  /// How long all takes.
  ///
  /// @param settling for the leases to follow the clients to one node
  record Timing(int windows, Duration window, Duration warmUp, Duration settling) {}

  private interface Step {
    void run(Row row) throws Exception;
  }

  private final Servers theirs;
  private final Servers ours;
  private final int connections;
  private final Timing timing;
  private final Set<String> prepared = new HashSet<>();
  private final long begun = System.nanoTime();
  private String current = "";

  Comparison(Servers theirs, Servers ours, int connections, Timing timing) {
    this.theirs = theirs;
    this.ours = ours;
    this.connections = connections;
    this.timing = timing;
  }

  /// Spread clients come first: leases that have followed clients to one node stay there.
  void run(List<Row> all) throws InterruptedException {
    for (Case.Stage stage : Case.Stage.values()) {
      List<Row> rows = all.stream().filter(row -> row.load.stage() == stage).toList();
      each(rows, "loaded", this::prepare);
      each(rows, "warmed up", this::warmUp);
      // Once more right before its windows: the other loads have made the JVMs discard code.
      each(rows, "measured", row -> row.spread = pass(row, ours, timing.windows, timing.warmUp));
      if (!stage.hasOneClient()) {
        int windows = Math.max(1, timing.windows - 1);
        each(
            rows,
            "measured at one node",
            row -> row.oneNode = pass(row, ours.atOneNode(), windows, timing.settling));
      }
      each(rows, "checked", this::verify);
    }
  }

  private void each(List<Row> rows, String done, Step step) throws InterruptedException {
    for (Row row : rows) {
      if (row.failure != null) {
        continue;
      }
      try {
        step.run(row);
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        row.failure = current + ": " + Objects.requireNonNullElse(e.getMessage(), e.toString());
      }
      System.out.printf(
          "%4d s  %s %s%n",
          Duration.ofNanos(System.nanoTime() - begun).toSeconds(),
          row.load.name(),
          row.failure == null ? done + ratio(row, done) : "FAILED on " + row.failure);
    }
  }

  private static String ratio(Row row, String done) {
    Row.Pass last = row.oneNode == null ? row.spread : row.oneNode;
    return last != null && done.startsWith("measured") ? ": " + Table.number(last.ratio()) : "";
  }

  private Servers on(Servers servers) {
    current = servers.name;
    return servers;
  }

  private void prepare(Row row) throws Exception {
    Subject subject = row.load.subject();
    if (!prepared.contains(subject.tables())) {
      subject.prepare(on(theirs).endpoints.getFirst());
      subject.prepare(on(ours).endpoints.getFirst());
      prepared.add(subject.tables());
    }
  }

  private Subject.Clients open(Row row, Servers servers) throws SQLException {
    return row.load
        .subject()
        .open(on(servers).endpoints, row.load.stage().hasOneClient() ? 1 : connections);
  }

  private void warmUp(Row row) throws Exception {
    try (Subject.Clients clients = open(row, ours)) {
      clients.warmUp(timing.warmUp);
    }
  }

  private Duration cacheWarmUp() {
    return Collections.min(List.of(timing.warmUp, CACHE_WARM_UP));
  }

  private Row.Pass pass(Row row, Servers nodes, int windows, Duration lead) throws Exception {
    Row.Pass pass = new Row.Pass(new Figures(), new Figures());
    try (Subject.Clients their = open(row, theirs);
        Subject.Clients our = open(row, nodes)) {
      // Programs connect anew for each window, and let a second pass before they count.
      boolean warmsItself = row.load.subject() instanceof Tool;
      our.warmUp(warmsItself ? lead.minusSeconds(1) : lead);
      for (int i = 0; i < windows; i++) {
        pass.ours().add(our.run(timing.window, on(nodes).meter));
        Thread.sleep(REST);
        Meter meter = on(theirs).meter;
        their.warmUp(i > 0 || warmsItself ? Duration.ZERO : cacheWarmUp());
        pass.theirs().add(their.run(timing.window, meter));
        Thread.sleep(REST);
      }
    }
    return pass;
  }

  /// Rates of wrong results are worth nothing.
  private void verify(Row row) throws SQLException {
    try {
      row.load.subject().verify(on(theirs).endpoints.getFirst());
      row.load.subject().verify(on(ours).endpoints.getFirst());
    } catch (SQLException | RuntimeException e) {
      row.spread = null;
      row.oneNode = null;
      throw e;
    }
  }
}
