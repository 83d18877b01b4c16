package io.massifdb.simulation.workload;

import io.massifdb.changefeed.decode.StreamServices;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.simulation.workload.Connection.Answer;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One client: keeps a connection, begins and ends transactions on it, and knows of each what the
/// answers say about its outcome. Errors that say that the database is broken end the run.
public final class Actor {
  /// Answers to a commit, or to a statement of its own, after which nothing of it can be there.
  private static final Set<String> REFUSED =
      Set.of("40001", "40P01", "55P03", "23505", "P0001", "53000", "53100");

  private static final Duration RECONNECT = Duration.ofMillis(30);

  private final World world;
  private final int number;
  private final SeededRandom random;
  private final Ticks ticks;
  private int thinkMillisMax;
  private String database = "massif";
  private @Nullable Connection connection;
  private boolean inTransaction;
  private Set<String> tolerated = Set.of();
  private boolean expectsNoConflicts;
  private @Nullable TwoPhaseCommits manager;
  private int connections;
  private int committed;
  private int aborted;
  private int unknown;
  private int refusedForSpace;

  /// The order of all events of a run: as one thing happens after the other, this is real time.
  public static final class Ticks {
    private long last;

    public Ticks() {}

    long next() {
      return ++last;
    }
  }

  /// @param thinkMillisMax before each statement within a transaction the client thinks for at most
  ///   so long: what takes time meets more
  public Actor(World world, int number, SeededRandom random, Ticks ticks, int thinkMillisMax) {
    this.world = world;
    this.number = number;
    this.random = random;
    this.ticks = ticks;
    this.thinkMillisMax = thinkMillisMax;
  }

  /// The same client on a connection of its own to another database.
  Actor in(String otherDatabase) {
    Actor other = new Actor(world, number, random, ticks, 0);
    other.database = otherDatabase;
    return other;
  }

  public void stopThinking() {
    thinkMillisMax = 0;
  }

  public String name() {
    return "client " + number;
  }

  int number() {
    return number;
  }

  SeededRandom random() {
    return random;
  }

  /// How many it has opened. What a session held is gone when this has grown.
  int connections() {
    return connections;
  }

  /// Now, for histories.
  long tick() {
    return ticks.next();
  }

  public int committed() {
    return committed;
  }

  public int aborted() {
    return aborted;
  }

  public int unknown() {
    return unknown;
  }

  /// How many of its statements have failed with 53100.
  public int refusedForSpace() {
    return refusedForSpace;
  }

  /// Errors of these classes or codes are part of the workload from now on.
  Actor tolerating(String... codes) {
    tolerated = Set.of(codes);
    return this;
  }

  /// Whether the next transactions show their client nothing that others change, so that a healthy
  /// cluster must not fail them with 40001.
  void expectNoConflicts(boolean on) {
    expectsNoConflicts = on;
  }

  /// From now on the manager may commit the transactions of [#transact] in two phases.
  void commitThrough(TwoPhaseCommits through) {
    manager = through;
  }

  /// Runs transactions that rely on their session, which a prepared one outlasts.
  void withinSession(Runnable transactions) {
    TwoPhaseCommits before = manager;
    manager = null;
    try {
      transactions.run();
    } finally {
      manager = before;
    }
  }

  // ---- transactions

  /// Runs a transaction.
  ///
  /// @param body false to roll back
  ClientOutcome transact(String begin, BooleanSupplier body) {
    boolean willing;
    try {
      var _ = query(begin);
      inTransaction = true;
      willing = body.getAsBoolean();
    } catch (SqlException e) {
      expectNoConflict(begin, e);
      expectNoBug(e);
      willing = false;
    }
    if (!willing) {
      undo();
      return count(ClientOutcome.ABORTED);
    }
    TwoPhaseCommits twoPhase = manager;
    if (twoPhase != null && random.chance(0.6)) {
      return count(twoPhase.commit(this, begin));
    }
    try {
      String tag = query("COMMIT").tag();
      inTransaction = false;
      if (!tag.equals("COMMIT")) {
        throw new InvariantViolation("COMMIT answered " + tag);
      }
      return count(ClientOutcome.COMMITTED);
    } catch (SqlException e) {
      expectNoConflict(begin, e);
      expectNoBug(e);
      undo();
      return count(
          REFUSED.contains(e.state().code()) ? ClientOutcome.ABORTED : ClientOutcome.UNKNOWN);
    }
  }

  /// Prepares the open transaction. COMMITTED means that it is prepared.
  ClientOutcome prepare(String begin, String gid) {
    try {
      expectTag("PREPARE TRANSACTION", "PREPARE TRANSACTION '" + gid + "'");
      inTransaction = false;
      return ClientOutcome.COMMITTED;
    } catch (SqlException e) {
      expectNoConflict(begin, e);
      expectNoBug(e);
      undo();
      String code = e.state().code();
      return REFUSED.contains(code) || code.equals("0A000")
          ? ClientOutcome.ABORTED
          : ClientOutcome.UNKNOWN;
    }
  }

  /// Runs a statement as a transaction of its own; the rows go to the consumer.
  ClientOutcome alone(Consumer<Answer> whenDone, String sql, Object... parameters) {
    return alone(whenDone, () -> query(sql, parameters));
  }

  /// Runs a pipeline as a transaction of its own.
  ClientOutcome alone(List<Connection.Call> calls) {
    return alone(_ -> {}, () -> pipeline(calls).getLast());
  }

  /// Runs the one statement that the supplier sends as a transaction of its own.
  ClientOutcome alone(Consumer<Answer> whenDone, Supplier<Answer> statement) {
    Answer answer;
    try {
      answer = statement.get();
    } catch (SqlException e) {
      expectNoBug(e);
      undo();
      String code = e.state().code();
      boolean refused = REFUSED.contains(code) || tolerated.contains(code);
      return count(refused ? ClientOutcome.ABORTED : ClientOutcome.UNKNOWN);
    }
    whenDone.accept(answer);
    return count(ClientOutcome.COMMITTED);
  }

  /// For [#alone]: a statement must not only succeed but say that it did what it should.
  static Consumer<Answer> expecting(String tag) {
    return answer -> {
      if (!answer.tag().equals(tag)) {
        throw new InvariantViolation("expected " + tag + ", was " + answer.tag());
      }
    };
  }

  private ClientOutcome count(ClientOutcome outcome) {
    switch (outcome) {
      case COMMITTED -> committed++;
      case ABORTED -> aborted++;
      case UNKNOWN -> unknown++;
    }
    return outcome;
  }

  /// Runs a statement until it succeeds, for preparations.
  public void untilDone(String sql) {
    while (true) {
      try {
        var _ = query(sql);
        return;
      } catch (SqlException e) {
        expectNoBug(e);
        undo();
        sleep(RECONNECT);
      }
    }
  }

  /// A statement that may fail, such as a split.
  public void attempt(String sql) {
    try {
      var _ = query(sql);
    } catch (SqlException e) {
      expectNoBug(e);
      undo();
    }
  }

  // ---- statements

  Answer query(String sql, Object... parameters) {
    return afterThinking().query(sql, parameters);
  }

  List<Answer> pipeline(List<Connection.Call> calls) {
    return afterThinking().pipeline(calls);
  }

  Answer copy(String sql, List<String> lines) {
    return afterThinking().copy(sql, lines);
  }

  private Connection afterThinking() {
    Connection open = connection;
    if (open == null || open.isBroken()) {
      if (inTransaction) {
        throw new SqlException(SqlState.CONNECTION_FAILURE, "connection lost before");
      }
      open = connect();
      connection = open;
      connections++;
    }
    if (inTransaction && thinkMillisMax > 0) {
      sleep(Duration.ofMillis(random.nextInt(thinkMillisMax)));
    }
    return open;
  }

  /// The rows as numbers; null values are not expected.
  List<List<Long>> numbers(String sql, Object... parameters) {
    return numbers(query(sql, parameters));
  }

  static List<List<Long>> numbers(Answer answer) {
    return answer.rows().stream()
        .map(row ->
            row.stream().map(value -> Long.parseLong(Objects.requireNonNull(value))).toList())
        .toList();
  }

  /// The first column as numbers.
  List<Long> column(String sql, Object... parameters) {
    List<Long> values = new ArrayList<>();
    numbers(sql, parameters).forEach(row -> values.add(row.getFirst()));
    return values;
  }

  void expectTag(String expected, String sql, Object... parameters) {
    Answer answer = query(sql, parameters);
    if (!answer.tag().equals(expected)) {
      throw new InvariantViolation(
          "%s: expected %s, was %s".formatted(sql, expected, answer.tag()));
    }
  }

  private Connection connect() {
    while (true) {
      try {
        return world.connect(name(), database);
      } catch (SqlException _) {
        // The node starts, ends or hangs: another one may serve.
        sleep(RECONNECT);
      }
    }
  }

  void onAnyNode(Consumer<StreamServices> work) {
    world.onAnyNode(work);
  }

  public void sleep(Duration duration) {
    world.sleep(duration);
  }

  /// Leaves no open transaction behind.
  private void undo() {
    inTransaction = false;
    Connection open = connection;
    if (open == null || open.isBroken()) {
      connection = null;
      return;
    }
    try {
      var _ = open.query("ROLLBACK");
    } catch (SqlException e) {
      expectNoBug(e);
      open.close();
      connection = null;
    }
  }

  /// Moves to another node.
  void reconnect() {
    Connection open = connection;
    if (open != null && !inTransaction) {
      open.close();
      connection = null;
    }
  }

  private void expectNoBug(SqlException e) {
    String code = e.state().code();
    if (e.state().equals(SqlState.DISK_FULL)) {
      refusedForSpace++;
    }
    boolean broken =
        code.startsWith("XX")
            || code.startsWith("42")
            || code.startsWith("23")
            || code.startsWith("22");
    if (broken && !tolerated.contains(code) && !tolerated.contains(code.substring(0, 2))) {
      throw new InvariantViolation("unexpected error " + code + ": " + e.message());
    }
  }

  /// PostgreSQL has one such error at READ COMMITTED, for a row that has left its partition.
  private void expectNoConflict(String begin, SqlException e) {
    if (world.isHealthy()
        && (expectsNoConflicts || begin.startsWith(Isolation.READ_COMMITTED.begin()))
        && e.state().code().equals("40001")
        && !e.message().contains("moved to another partition")) {
      throw new InvariantViolation(
          "40001 after " + begin + " on a healthy cluster: " + e.message());
    }
  }
}
