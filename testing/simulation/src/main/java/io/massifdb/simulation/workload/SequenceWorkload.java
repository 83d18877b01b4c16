package io.massifdb.simulation.workload;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Clients of all nodes take values of a serial column's sequence, by `nextval` and by inserts,
/// while others set it; [SequenceHistory] judges what they got. They also use up a small sequence,
/// which must keep its limit and stay exhausted.
final class SequenceWorkload implements Workload {
  private static final String SERIAL = "tickets_id_seq";

  /// A statement of several rows reserves more values than it needs, and returns the rest.
  private static final List<String> QUERIES =
      List.of(
          "SELECT nextval('tickets_id_seq')",
          "SELECT nextval('tickets_id_seq') FROM generate_series(1, 4)",
          "SELECT nextval('tickets_id_seq'), nextval('tickets_id_seq'), nextval('tickets_id_seq')");

  private static final List<String> INSERTS =
      List.of(
          "INSERT INTO tickets (n) VALUES (0) RETURNING id",
          "INSERT INTO tickets (n) SELECT generate_series(1, 3) RETURNING id");

  private final Isolation isolation;
  private final int increment;
  private final int cache;
  private final int seatsMax;
  private final double moveChance;
  private final SequenceHistory serial = new SequenceHistory(SERIAL);
  private final SequenceHistory seats = new SequenceHistory("seats");
  private final Set<Long> inserted = new TreeSet<>();

  /// By client: the last tick at which its session is known to have had no values cached.
  private final Map<Integer, Long> cacheEmptyAt = new TreeMap<>();

  private int lastCode;
  private long soldOutAt = Long.MAX_VALUE;

  SequenceWorkload(Isolation isolation, SeededRandom random) {
    this.isolation = isolation;
    this.increment = random.chance(0.7) ? 1 : 2 + random.nextInt(6);
    this.cache = random.chance(0.7) ? 1 : 2 + random.nextInt(10);
    this.seatsMax = 2 + random.nextInt(30);
    this.moveChance = random.chance(0.5) ? 0.03 : 0.15;
  }

  @Override
  public List<String> setup() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS tickets (id BIGSERIAL PRIMARY KEY, n INT NOT NULL)",
        "ALTER SEQUENCE %s INCREMENT BY %d CACHE %d".formatted(SERIAL, increment, cache),
        "CREATE TABLE IF NOT EXISTS claims (code INT PRIMARY KEY, id BIGINT DEFAULT nextval('%s'))"
            .formatted(SERIAL),
        "CREATE SEQUENCE IF NOT EXISTS seats MAXVALUE " + seatsMax);
  }

  @Override
  public String split(SeededRandom random) {
    return "ALTER TABLE tickets SPLIT AT VALUES (" + (1L << random.nextInt(26)) + ")";
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.random();
    if (random.chance(0.1)) {
      actor.reconnect();
      cacheEmptyAt.put(actor.number(), actor.tick());
    }
    if (random.chance(moveChance)) {
      move(actor);
      return;
    }
    switch (random.nextInt(10)) {
      case 0 -> {
        var _ = readLastValue(actor);
      }
      case 1 -> takeSeat(actor);
      case 2 -> insertInTransaction(actor);
      case 5, 6 -> claimInBatch(actor);
      case 3, 4 -> {
        long began = reservedSince(actor);
        var _ =
            actor.alone(
                answer -> inserted.addAll(taken(actor, answer, began)), any(INSERTS, actor));
      }
      default -> {
        long began = reservedSince(actor);
        var _ = actor.alone(answer -> taken(actor, answer, began), any(QUERIES, actor));
      }
    }
  }

  private static String any(List<String> statements, Actor actor) {
    return statements.get(actor.random().nextInt(statements.size()));
  }

  /// The earliest tick at which the values of the client's next statement can be reserved.
  private long reservedSince(Actor actor) {
    return cache == 1 ? actor.tick() : cacheEmptyAt.getOrDefault(actor.number(), 0L);
  }

  private List<Long> taken(Actor actor, Connection.Answer answer, long began) {
    long ended = actor.tick();
    List<Long> values = numbers(answer);
    values.forEach(value -> serial.taken(value, began, ended));
    return values;
  }

  private static List<Long> numbers(Connection.Answer answer) {
    return answer.rows().stream()
        .flatMap(List::stream)
        .map(value -> Long.valueOf(String.valueOf(value)))
        .toList();
  }

  /// The values are given even if the transaction rolls back.
  private void insertInTransaction(Actor actor) {
    Set<Long> ids = new TreeSet<>();
    ClientOutcome outcome =
        actor.transact(
            isolation.begin(),
            () -> {
              for (int i = 0; i < 2; i++) {
                long began = reservedSince(actor);
                ids.addAll(taken(actor, actor.query(any(INSERTS, actor)), began));
              }
              return actor.random().chance(0.7);
            });
    if (outcome == ClientOutcome.COMMITTED) {
      inserted.addAll(ids);
    }
  }

  /// Clients claim neighbouring codes, so a batch often meets a lock or a duplicate. It is then
  /// undone, and its statements must get the values that it drew exactly once.
  private void claimInBatch(Actor actor) {
    List<Connection.Call> calls = new ArrayList<>();
    lastCode += 2;
    for (int code = lastCode; code < lastCode + 3; code++) {
      calls.add(Connection.Call.of("INSERT INTO claims VALUES ($1) RETURNING id", code));
    }
    var _ =
        actor.transact(
            isolation.begin(),
            () -> {
              long began = reservedSince(actor);
              try {
                actor.pipeline(calls).forEach(answer -> taken(actor, answer, began));
              } catch (SqlException e) {
                if (!e.state().equals(SqlState.UNIQUE_VIOLATION)) {
                  throw e;
                }
                return false;
              }
              return actor.random().chance(0.3);
            });
  }

  private void move(Actor actor) {
    boolean restarts = actor.random().chance(0.15);
    boolean called = !restarts && actor.random().chance(0.7);
    long began = actor.tick();
    long target = serial.moves(called, began);
    String sql =
        restarts
            ? "ALTER SEQUENCE %s RESTART WITH %d".formatted(SERIAL, target)
            : "SELECT setval('%s', %d, %b)".formatted(SERIAL, target, called);
    if (actor.alone(_ -> serial.moved(target, actor.tick()), sql) == ClientOutcome.COMMITTED) {
      cacheEmptyAt.put(actor.number(), began);
    }
  }

  private boolean readLastValue(Actor actor) {
    long began = actor.tick();
    return actor.alone(
            answer -> serial.read(numbers(answer).getFirst(), began, actor.tick()),
            "SELECT last_value FROM " + SERIAL)
        == ClientOutcome.COMMITTED;
  }

  private void takeSeat(Actor actor) {
    var _ =
        actor.transact(
            isolation.begin(),
            () -> {
              long began = actor.tick();
              try {
                seated(actor.column("SELECT nextval('seats')").getFirst(), began, actor.tick());
                return true;
              } catch (SqlException e) {
                if (!e.state().equals(SqlState.SEQUENCE_GENERATOR_LIMIT_EXCEEDED)) {
                  throw e;
                }
                soldOutAt = Math.min(soldOutAt, actor.tick());
                return false;
              }
            });
  }

  private void seated(long seat, long began, long ended) {
    if (seat > seatsMax || began > soldOutAt) {
      throw new InvariantViolation(
          "sequence seats gave %d after it had reached its limit of %d".formatted(seat, seatsMax));
    }
    seats.taken(seat, began, ended);
  }

  @Override
  public boolean finish(Actor actor) {
    return readLastValue(actor)
        && actor.alone(this::requireInserted, "SELECT id FROM tickets") == ClientOutcome.COMMITTED
        && actor.alone(this::requireSeatsUsed, "SELECT last_value FROM seats")
            == ClientOutcome.COMMITTED;
  }

  private void requireInserted(Connection.Answer answer) {
    Set<Long> lost = new TreeSet<>(inserted);
    numbers(answer).forEach(lost::remove);
    if (!lost.isEmpty()) {
      throw new InvariantViolation("no rows have the ids that inserts returned: " + lost);
    }
  }

  private void requireSeatsUsed(Connection.Answer answer) {
    long last = numbers(answer).getFirst();
    if (soldOutAt != Long.MAX_VALUE && last != seatsMax) {
      throw new InvariantViolation(
          "sequence seats was exhausted at %d of %d".formatted(last, seatsMax));
    }
  }

  @Override
  public void judge() {
    serial.judge();
    seats.judge();
  }
}
