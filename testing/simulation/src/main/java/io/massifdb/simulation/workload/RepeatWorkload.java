package io.massifdb.simulation.workload;

import io.massifdb.expression.SqlException;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Transactions that conflict all the time, but mostly over what their clients do not see, so that
/// the server repeats them (R19).
///
/// Each takes the next number of a counter and stores it in a ticket. Its client sees the values
/// that the ticket draws, and at most the counter's *lap*, which changes with every fourth number.
/// In the end the tickets must be numbered without gaps and in real-time order, and must hold what
/// their clients saw.
final class RepeatWorkload implements Workload {
  private static final int LAP = 4;
  private static final String DRAWN = "id, tag, luck, began, made";

  /// By key, and by a scan, which reads the row before it locks it.
  private static final List<String> INCREMENTS =
      List.of(
          "UPDATE counters SET n = n + 1 WHERE id = $1",
          "UPDATE counters SET n = n + 1 WHERE abs(id) = $1");

  private final int counters;
  private final List<Ticket> tickets = new ArrayList<>();
  private List<List<@Nullable String>> stored = List.of();

  /// What a client knows of one transaction.
  private static final class Ticket {
    final int serial;
    final int counter;
    final long began;
    long ended;
    long lap = -1;
    List<@Nullable String> drawn = List.of();
    String token = "";
    ClientOutcome outcome = ClientOutcome.UNKNOWN;

    Ticket(int serial, int counter, long began) {
      this.serial = serial;
      this.counter = counter;
      this.began = began;
    }
  }

  RepeatWorkload(SeededRandom random) {
    this.counters = 1 + random.nextInt(3);
  }

  @Override
  public List<String> setup() {
    return List.of(
        "CREATE TABLE IF NOT EXISTS counters (id INT PRIMARY KEY, n INT NOT NULL)",
        "CREATE TABLE IF NOT EXISTS tickets (serial INT PRIMARY KEY, n INT, earlier INT,"
            + " id BIGSERIAL, tag UUID DEFAULT gen_random_uuid(), luck FLOAT8 DEFAULT random(),"
            + " began TIMESTAMPTZ DEFAULT now(), made TIMESTAMPTZ DEFAULT clock_timestamp())",
        "INSERT INTO counters SELECT g, 0 FROM generate_series(0, %d) g ON CONFLICT DO NOTHING"
            .formatted(counters - 1));
  }

  @Override
  public String split(SeededRandom random) {
    return random.chance(0.5)
        ? "ALTER TABLE counters SPLIT AT VALUES (" + random.nextInt(counters) + ")"
        : "ALTER TABLE tickets SPLIT AT VALUES (" + random.nextInt(tickets.size() + 10) + ")";
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.random();
    Ticket ticket = new Ticket(tickets.size(), random.nextInt(counters), actor.tick());
    tickets.add(ticket);
    boolean readsLap = random.chance(0.5);
    int[] lockedIn = {0};
    actor.expectNoConflicts(!readsLap);
    ticket.outcome =
        actor.transact(
            Isolation.SERIALIZABLE.begin(),
            () -> {
              if (readsLap) {
                String lap = "SELECT n / " + LAP + " FROM counters WHERE id = $1";
                ticket.lap = actor.column(lap, ticket.counter).getFirst();
              }
              if (random.chance(0.1)) {
                var _ = actor.query("SELECT pg_advisory_lock($1)", ticket.serial);
                lockedIn[0] = actor.connections();
              }
              draw(actor, ticket);
              return true;
            });
    actor.expectNoConflicts(false);
    ticket.ended = actor.tick();
    if (lockedIn[0] != 0) {
      unlock(actor, ticket, lockedIn[0]);
    }
    if (!ticket.token.isEmpty()) {
      askForOutcome(actor, ticket);
    }
  }

  private void draw(Actor actor, Ticket ticket) {
    SeededRandom random = actor.random();
    // Others may change the next counter until the commit, which then has to be repeated.
    ticket.drawn =
        actor
            .query(
                "INSERT INTO tickets (serial, earlier) SELECT $1, n FROM counters WHERE id = $2"
                    + " RETURNING "
                    + DRAWN,
                ticket.serial,
                (ticket.counter + random.nextInt(2)) % counters)
            .rows()
            .getFirst();
    if (random.chance(0.2)) {
      failAndGoOn(actor, ticket);
    }
    if (random.chance(0.3)) {
      ticket.token = text(actor.query("SHOW massif.transaction_token").rows().getFirst(), 0);
    }
    actor.expectTag("UPDATE 1", INCREMENTS.get(random.nextInt(INCREMENTS.size())), ticket.counter);
    actor.expectTag(
        "UPDATE 1",
        "UPDATE tickets SET n = (SELECT n FROM counters WHERE id = $1) WHERE serial = $2",
        ticket.counter,
        ticket.serial);
  }

  /// A repeat must meet this error again, and must not send it again.
  private static void failAndGoOn(Actor actor, Ticket ticket) {
    var _ = actor.query("SAVEPOINT s");
    try {
      var _ = actor.query("INSERT INTO tickets (serial) VALUES ($1)", ticket.serial);
      throw new InvariantViolation("ticket " + ticket.serial + " was inserted twice");
    } catch (SqlException e) {
      if (!e.state().code().equals("23505")) {
        throw e;
      }
    }
    var _ = actor.query("ROLLBACK TO s");
  }

  private static void unlock(Actor actor, Ticket ticket, int connection) {
    String unlock = "pg_advisory_unlock(%d)::int".formatted(ticket.serial);
    var _ =
        actor.alone(
            answer -> {
              long held = Actor.numbers(answer).getFirst().getFirst();
              if (actor.connections() == connection && held != 1) {
                throw new InvariantViolation("a lock that was taken once was held " + held);
              }
            },
            "SELECT " + unlock + " + " + unlock);
  }

  private static void askForOutcome(Actor actor, Ticket ticket) {
    var _ =
        actor.alone(
            answer -> {
              ClientOutcome told =
                  switch (text(answer.rows().getFirst(), 0)) {
                    case "committed" -> ClientOutcome.COMMITTED;
                    case "aborted" -> ClientOutcome.ABORTED;
                    default -> ticket.outcome;
                  };
              if (ticket.outcome != ClientOutcome.UNKNOWN && ticket.outcome != told) {
                throw new InvariantViolation(
                    "ticket %d was %s, but its token says %s"
                        .formatted(ticket.serial, ticket.outcome, told));
              }
              ticket.outcome = told;
              ticket.ended = actor.tick();
            },
            "SELECT massif_transaction_status($1)",
            ticket.token);
  }

  private static String text(List<@Nullable String> row, int column) {
    return Objects.requireNonNull(row.get(column));
  }

  @Override
  public boolean finish(Actor actor) {
    return actor.alone(
            answer -> stored = answer.rows(), "SELECT serial, n, " + DRAWN + " FROM tickets")
        == ClientOutcome.COMMITTED;
  }

  @Override
  public void judge() {
    Map<Integer, Long> numbers = new TreeMap<>();
    for (List<@Nullable String> row : stored) {
      Ticket ticket = tickets.get(Integer.parseInt(text(row, 0)));
      long number = Long.parseLong(text(row, 1));
      numbers.put(ticket.serial, number);
      if (ticket.outcome == ClientOutcome.ABORTED
          || !row.subList(2, row.size()).equals(ticket.drawn)
          || (ticket.lap >= 0 && ticket.lap != (number - 1) / LAP)) {
        throw new InvariantViolation(
            "the client of %s saw lap %d, %s and %s"
                .formatted(row, ticket.lap, ticket.drawn, ticket.outcome));
      }
    }
    for (Ticket ticket : tickets) {
      if (ticket.outcome == ClientOutcome.COMMITTED && !numbers.containsKey(ticket.serial)) {
        throw new InvariantViolation("ticket " + ticket.serial + " was committed and is lost");
      }
    }
    IntStream.range(0, counters).forEach(counter -> judgeOrder(counter, numbers));
  }

  private void judgeOrder(int counter, Map<Integer, Long> numbers) {
    List<Ticket> inOrder =
        tickets.stream()
            .filter(it -> it.counter == counter && numbers.containsKey(it.serial))
            .sorted(Comparator.comparing(it -> Objects.requireNonNull(numbers.get(it.serial))))
            .toList();
    long latestBegin = 0;
    for (int i = 0; i < inOrder.size(); i++) {
      Ticket ticket = inOrder.get(i);
      long number = Objects.requireNonNull(numbers.get(ticket.serial));
      if (number != i + 1) {
        throw new InvariantViolation(
            "ticket %d of counter %d has the number %d".formatted(i + 1, counter, number));
      }
      if (ticket.outcome == ClientOutcome.COMMITTED && ticket.ended < latestBegin) {
        throw new InvariantViolation(
            "ticket " + ticket.serial + " follows one that began after its commit");
      }
      latestBegin = Math.max(latestBegin, ticket.began);
    }
  }
}
