package io.massifdb.benchmarks.comparison;

import io.massifdb.benchmarks.client.Endpoint;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes loads through their steps on all systems. A load that fails is left out from then on.
final class Comparison {
  /// The load whose first seconds are measured apart.
  static final String COLD_LOAD = "pgbench";

  /// A pause that keeps a window's background work out of the next system's window.
  private static final Duration REST = Duration.ofMillis(100);

  /// The servers of one system, with the addresses that clients use.
  ///
  /// @param compiles whether they are JVMs, which are slow until they have compiled a load's code
  record Servers(String name, List<Endpoint> endpoints, Meter meter, boolean compiles) {
    Servers atOneNode() {
      return new Servers(name, List.of(endpoints.getFirst()), meter, compiles);
    }
  }

  /// How long all takes.
  ///
  /// @param warmUpCap after which a rate is measured although it is not level
  /// @param settling for the leases to follow the clients to one node; null leaves that pass out
  /// @param cold the length of the cold window; zero leaves it out
  record Timing(
      int windows,
      Duration window,
      Duration warmUpCap,
      @Nullable Duration settling,
      Duration cold) {}

  /// Is told after each step, so that a run that is cut short keeps what it has measured.
  interface Listener {
    void progressed() throws IOException;
  }

  private record Turn(Servers servers, Subject.Clients clients, Row.Side side) {}

  private interface Step {
    void run(Row row) throws Exception;
  }

  private final Servers theirs;
  private final Servers ours;
  private final List<Servers> beside;
  private final int connections;
  private final Timing timing;
  private final Listener listener;
  private final Set<List<String>> prepared = new HashSet<>();
  private final long begun = System.nanoTime();
  private String current = "";

  /// @param beside other builds, which take the same turns and are compared with the peer too
  Comparison(
      Servers theirs,
      Servers ours,
      List<Servers> beside,
      int connections,
      Timing timing,
      Listener listener) {
    this.beside = List.copyOf(beside);
    this.theirs = theirs;
    this.ours = ours;
    this.connections = connections;
    this.timing = timing;
    this.listener = listener;
  }

  /// Spread clients come first: leases that have followed clients to one node stay there.
  void run(List<Row> all) throws InterruptedException, IOException {
    if (timing.cold.isPositive()) {
      each(all.stream().filter(row -> row.load.name().equals(COLD_LOAD)).toList(), this::startCold);
    }
    for (Case.Stage stage : Case.Stage.values()) {
      List<Row> rows = all.stream().filter(row -> row.load.stage() == stage).toList();
      each(rows, this::prepare);
      each(rows, row -> row.spread = pass(row, it -> it, Duration.ZERO, "measured"));
      Duration settling = timing.settling;
      if (settling != null && !stage.hasOneClient()) {
        each(rows, row -> row.oneNode = pass(row, Servers::atOneNode, settling, "at one node"));
      }
      each(rows, this::verify);
    }
  }

  private void each(List<Row> rows, Step step) throws InterruptedException, IOException {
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
        say(row, "FAILED on " + row.failure);
      }
      listener.progressed();
    }
  }

  private void say(Row row, String news) {
    long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
    System.out.printf("%4d s  %s %s%n", seconds, row.load.name(), news);
  }

  private Servers on(Servers servers) {
    current = servers.name;
    return servers;
  }

  /// All systems in the order of their windows: ours first, and the peer last.
  private List<Servers> inTurn() {
    return Stream.of(List.of(ours), beside, List.of(theirs)).flatMap(List::stream).toList();
  }

  private void prepare(Row row) throws Exception {
    for (Servers servers : inTurn()) {
      prepare(row, servers);
    }
    say(row, "loaded");
  }

  private void prepare(Row row, Servers servers) throws Exception {
    Subject subject = row.load.subject();
    List<String> tables = List.of(servers.name, subject.tables());
    if (!prepared.contains(tables)) {
      subject.prepare(on(servers).endpoints.getFirst());
      prepared.add(tables);
    }
  }

  private void startCold(Row row) throws Exception {
    for (Servers servers : inTurn().reversed()) {
      if (servers.compiles) {
        row.cold.put(servers.name, cold(row, servers));
      }
    }
  }

  private Window cold(Row row, Servers servers) throws Exception {
    prepare(row, servers);
    try (Subject.Clients clients = open(row, servers)) {
      return window(row, servers, clients, timing.cold, "cold");
    }
  }

  private Subject.Clients open(Row row, Servers servers) throws SQLException {
    return row.load
        .subject()
        .open(on(servers).endpoints, row.load.stage().hasOneClient() ? 1 : connections);
  }

  /// Each load warms up right before its windows, since other loads make the JVMs discard code.
  private Row.Pass pass(Row row, UnaryOperator<Servers> placement, Duration lead, String title)
      throws Exception {
    List<Turn> turns = new ArrayList<>();
    List<Subject.Clients> opened = new ArrayList<>();
    try {
      for (Servers servers : inTurn().reversed().stream().map(placement).toList()) {
        Subject.Clients clients = open(row, servers);
        opened.add(clients);
        WarmUp warmUp = servers.compiles ? warmUp(row, servers, clients, lead) : null;
        turns.addFirst(
            new Turn(servers, clients, new Row.Side(servers.name, new Figures(), warmUp)));
      }
      // This fills PostgreSQL's caches, and wakes those that have been idle during our warm-up.
      for (Turn turn : turns.subList(1, turns.size())) {
        var _ = window(row, turn.servers, turn.clients, timing.window, "warming up");
      }
      for (int i = 1; i <= timing.windows; i++) {
        for (Turn turn : turns) {
          turn.side
              .figures()
              .add(window(row, turn.servers, turn.clients, timing.window, "window " + i));
        }
      }
    } finally {
      for (Subject.Clients clients : opened) {
        clients.close();
      }
    }
    Row.Pass pass = new Row.Pass(turns.stream().map(Turn::side).toList());
    say(row, title + ": " + Table.summary(pass));
    return pass;
  }

  private WarmUp warmUp(Row row, Servers servers, Subject.Clients clients, Duration least)
      throws Exception {
    // A long warm-up would leave this system with far more rows or tables than its peer has.
    Duration cap = timing.warmUpCap.dividedBy(row.load.stage().grows() ? 4 : 1);
    WarmUp warmUp =
        WarmUp.run(
            () -> window(row, servers, clients, timing.window, "warming up"),
            System::nanoTime,
            least,
            cap);
    say(row, "on " + servers.name + (warmUp.level() ? " is level" : " is NOT LEVEL at the cap"));
    return warmUp;
  }

  private Window window(
      Row row, Servers servers, Subject.Clients clients, Duration length, String purpose)
      throws Exception {
    Window window = clients.run(length, on(servers).meter);
    double compiling = window.compilingPercent();
    say(
        row,
        "on %s, %s: %s per second%s"
            .formatted(
                servers.name,
                purpose,
                Table.number(window.perSecond()),
                Double.isNaN(compiling) ? "" : ", " + Math.round(compiling) + " % compiling"));
    Thread.sleep(REST);
    return window;
  }

  /// Rates of wrong results are worth nothing.
  private void verify(Row row) throws SQLException {
    try {
      for (Servers servers : inTurn().reversed()) {
        row.load.subject().verify(on(servers).endpoints.getFirst());
      }
    } catch (SQLException | RuntimeException e) {
      row.spread = null;
      row.oneNode = null;
      throw e;
    }
    say(row, "checked");
  }
}
