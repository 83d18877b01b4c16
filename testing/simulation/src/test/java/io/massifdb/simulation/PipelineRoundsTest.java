package io.massifdb.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.simulation.workload.Connection.Answer;
import io.massifdb.simulation.workload.Connection.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What a batch costs in requests to ranges, and which locks it holds while it waits.
class PipelineRoundsTest {
  private static final int SIZE = 128;
  private static final String CHILD = "INSERT INTO child VALUES ($1, $1, $1 % 100 + 1, 1)";
  private static final String UPDATE = "UPDATE stock SET n = n + 1 WHERE id = $1";

  private final ScriptedCluster world = new ScriptedCluster();
  private int lastId;

  @Test
  void requestsDoNotGrowWithTheBatch() {
    world.play(() -> {
      try (SimulatedClient client = withTables()) {
        for (String level : List.of("SERIALIZABLE", "READ COMMITTED")) {
          String begin = "BEGIN ISOLATION LEVEL " + level;
          assertThat(requests(client, begin, batch(CHILD, 1, SIZE))).isOne();
          assertThat(requests(client, begin, batch(CHILD, 1, 1))).isOne();
          for (String sql :
              List.of(
                  UPDATE,
                  "DELETE FROM stock WHERE id = $1",
                  "SELECT n FROM stock WHERE id = $1",
                  "SELECT n FROM stock WHERE id = $1 FOR UPDATE",
                  "INSERT INTO stock VALUES ($1, 0) ON CONFLICT (id) DO UPDATE SET n = 1")) {
            assertThat(requests(client, begin, batch(sql, 1, SIZE))).as(sql).isOne();
          }
        }
        assertThat(committing(client, "INSERT INTO stock VALUES ($1 + 1000, 0)")).isOne();
        assertThat(committing(client, CHILD)).isEqualTo(2);
      }
    });
  }

  @Test
  void aBatchReservesItsSerialNumbersAtOnce() {
    world.play(() -> {
      try (SimulatedClient client = withTables()) {
        client.query("CREATE TABLE numbered (id serial PRIMARY KEY, n int)");
        client.query("INSERT INTO numbered (n) VALUES (0)");
        List<Call> calls = batch("INSERT INTO numbered (n) VALUES ($1)", 1, SIZE);
        // One for the sequence and one for the commit, and perhaps some of the node's upkeep.
        assertThat(requests(client, calls)).isLessThan(8);
        assertThat(client.query("SELECT last_value FROM numbered_id_seq").rows())
            .containsExactly(List.of("" + (SIZE + 1)));
        assertThat(client.query("SELECT count(*) FROM numbered WHERE id = n + 1").rows())
            .containsExactly(List.of("" + (SIZE + 1)));
      }
    });
  }

  @Test
  void aBatchReturnsItsGeneratedKeysInOrder() {
    world.play(() -> {
      try (SimulatedClient client = withTables()) {
        client.query("CREATE TABLE keyed (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, n int)");
        client.query("BEGIN");
        List<Call> calls = batch("INSERT INTO keyed (n) VALUES ($1) RETURNING id - n", 1, SIZE);
        assertThat(client.pipeline(calls))
            .hasSize(SIZE)
            .allSatisfy(answer -> assertThat(answer.rows()).containsExactly(List.of("0")));
        client.query("ROLLBACK");
        assertThat(requests(client, "BEGIN", calls)).isEqualTo(2);
      }
    });
  }

  @Test
  void aBatchThatFailsIsUndoneWithItsValues() {
    world.play(() -> {
      try (SimulatedClient client = withTables()) {
        client.query("CREATE TABLE kid (id serial, parent int PRIMARY KEY REFERENCES parent)");
        client.query("BEGIN");
        assertThatThrownBy(
                () -> client.pipeline(batch("INSERT INTO kid (parent) VALUES ($1)", 98, 9)))
            .hasMessageContaining("violates foreign key");
        client.query("ROLLBACK");
        assertThat(client.query("SELECT lastval(), nextval('kid_id_seq')").rows())
            .containsExactly(List.of("4", "5"));
      }
    });
  }

  @Test
  void insertsThatDifferShareTheirChecks() {
    world.play(() -> {
      try (SimulatedClient client = withTables()) {
        List<Call> literal = new ArrayList<>();
        List<Call> alternating = new ArrayList<>();
        for (int id = 1001; id <= 1040; id++) {
          literal.add(Call.of("INSERT INTO stock VALUES (" + id + ", 0)"));
          alternating.add(Call.of("INSERT INTO parent VALUES ($1)", id));
          alternating.add(Call.of("INSERT INTO child VALUES ($1, $1, $1, 1)", id));
        }
        assertThat(requests(client, "BEGIN", literal)).isOne();
        // The first two find their tables unlocked.
        assertThat(requests(client, "BEGIN", alternating)).isLessThanOrEqualTo(2);
      }
    });
  }

  @Test
  void aParentThatWasLockedIsNotLookedForAgain() {
    world.play(() -> {
      try (SimulatedClient client = withTables()) {
        String read = "BEGIN; SELECT * FROM parent WHERE id = 1";
        List<Call> note = batch("INSERT INTO note VALUES ($1)", 1, 1);
        assertThat(requests(client, read, note)).isOne();
        assertThat(requests(client, read + " FOR UPDATE", note)).isZero();
        assertThat(requests(client, "BEGIN; INSERT INTO note VALUES (1)", note)).isZero();
      }
    });
  }

  @Test
  void aBatchThatWaitsOrFailsHoldsNoLockOfALaterStatement() {
    world.play(() -> {
      try (SimulatedClient holder = withTables();
          SimulatedClient batcher = world.connect(gateway(), "batcher")) {
        holder.query("ALTER TABLE stock SPLIT AT VALUES (6)");
        holder.query("BEGIN ISOLATION LEVEL READ COMMITTED");
        holder.query(UPDATE, 5);
        batcher.query("BEGIN ISOLATION LEVEL READ COMMITTED");
        List<Answer> answers = new ArrayList<>();
        world.spawn("batch", () -> answers.addAll(batcher.pipeline(batch(UPDATE, 1, 9))));
        world.sleep(Duration.ofSeconds(2));
        assertThat(answers).isEmpty();
        holder.query("UPDATE stock SET n = 10 WHERE id = 8");
        holder.query("COMMIT");
        world.sleep(Duration.ofSeconds(2));
        assertThat(answers).hasSize(9);
        assertThat(batcher.query("SELECT sum(n) FROM stock").rows()).containsExactly(List.of("20"));
        // It gave back the lock of this row before it waited, and took it again in its turn.
        assertThatThrownBy(
                () -> holder.query("SELECT id FROM stock WHERE id = 9 FOR UPDATE NOWAIT"))
            .hasMessageContaining("could not obtain lock");

        batcher.query("SAVEPOINT s");
        String failing = "UPDATE stock SET n = 1 / (id - 21) WHERE id = $1";
        assertThatThrownBy(() -> batcher.pipeline(batch(failing, 20, 5)))
            .hasMessageContaining("division by zero");
        assertThat(holder.query("SELECT id FROM stock WHERE id = 23 FOR UPDATE NOWAIT").rows())
            .hasSize(1);
      }
    });
  }

  @Test
  void aBatchWaitsForWhoInsertsTheSameKey() {
    world.play(() -> {
      try (SimulatedClient holder = withTables();
          SimulatedClient batcher = world.connect(gateway(), "batcher")) {
        holder.query("BEGIN");
        holder.pipeline(batch(CHILD, 3, 2));
        batcher.query("BEGIN ISOLATION LEVEL READ COMMITTED");
        List<String> errors = spawn(batcher, batch(CHILD, 1, 9));
        holder.pipeline(batch(CHILD, 7, 2));
        holder.query("COMMIT");
        world.sleep(Duration.ofSeconds(2));
        assertThat(errors).singleElement().asString().contains("(id)=(3) already exists");
      }
    });
  }

  @Test
  void aBatchThatWaitsForAParentHoldsNoLaterKey() {
    world.play(() -> {
      try (SimulatedClient holder = withTables();
          SimulatedClient batcher = world.connect(gateway(), "batcher")) {
        holder.query("BEGIN");
        holder.query("SELECT * FROM parent WHERE id = 4 FOR UPDATE");
        batcher.query("BEGIN");
        List<String> errors = spawn(batcher, batch(CHILD, 1, 9));
        holder.pipeline(batch(CHILD, 7, 2));
        holder.query("ROLLBACK");
        world.sleep(Duration.ofSeconds(2));
        assertThat(errors).isEmpty();
        assertThat(batcher.query("SELECT count(*) FROM child").rows())
            .containsExactly(List.of("9"));
      }
    });
  }

  @Test
  void aTimeoutAppliesToEachStatementOfABatch() {
    world.play(() -> {
      try (SimulatedClient first = withTables();
          SimulatedClient second = world.connect(gateway(), "second");
          SimulatedClient batcher = world.connect(gateway(), "batcher")) {
        first.query("BEGIN; INSERT INTO stock VALUES (303, 0)");
        second.query("BEGIN; INSERT INTO stock VALUES (307, 0)");
        batcher.query("SET statement_timeout = '3s'");
        List<String> errors = spawn(batcher, batch("INSERT INTO stock VALUES ($1, 0)", 301, 9));
        first.query("ROLLBACK");
        world.sleep(Duration.ofSeconds(2));
        second.query("ROLLBACK");
        world.sleep(Duration.ofSeconds(1));
        assertThat(errors).isEmpty();
        assertThat(first.query("SELECT id FROM stock WHERE id > 300").rows()).hasSize(9);
      }
    });
  }

  @Test
  void aBatchThatIsRunAgainStaysOneTransaction() {
    world.play(() -> {
      try (SimulatedClient holder = withTables();
          SimulatedClient batcher = world.connect(gateway(), "batcher")) {
        batcher.query("SET default_transaction_isolation = 'repeatable read'");
        holder.query("BEGIN");
        holder.query(UPDATE, 2);
        List<String> errors =
            spawn(batcher, batch("UPDATE stock SET n = 5 / (1 - n) WHERE id = $1", 1, 2));
        holder.query("COMMIT");
        world.sleep(Duration.ofSeconds(2));
        assertThat(errors).containsExactly("division by zero");
        assertThat(holder.query("SELECT n FROM stock WHERE id = 1").rows())
            .containsExactly(List.of("0"));
      }
    });
  }

  /// Lets the pipeline run until it waits. Its error will be added to the result.
  private List<String> spawn(SimulatedClient client, List<Call> calls) {
    List<String> errors = new ArrayList<>();
    world.spawn(
        "batch",
        () -> {
          try {
            client.pipeline(calls);
          } catch (SqlException e) {
            errors.add(e.message());
          }
        });
    world.sleep(Duration.ofSeconds(2));
    return errors;
  }

  private SimulatedClient withTables() {
    SimulatedClient client = world.connect(gateway(), "client");
    client.query(
        """
        CREATE TABLE parent (id int PRIMARY KEY);
        CREATE TABLE stock (id int PRIMARY KEY, n int);
        CREATE TABLE child (id int PRIMARY KEY, code int UNIQUE,
          a int REFERENCES parent, b int REFERENCES parent);
        CREATE TABLE note (parent int REFERENCES parent)\
        """);
    client.query("INSERT INTO parent SELECT generate_series(1, 100)");
    client.query("INSERT INTO stock SELECT generate_series(1, 200), 0");
    world.sleep(Duration.ofSeconds(1));
    return client;
  }

  private static List<Call> batch(String sql, int firstId, int size) {
    return IntStream.range(firstId, firstId + size).mapToObj(id -> Call.of(sql, id)).toList();
  }

  /// The least of three tries, since the node's own upkeep sends requests too.
  private long requests(SimulatedClient client, String begin, List<Call> calls) {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 3; i++) {
      client.query(begin);
      least = Math.min(least, requests(client, calls));
      client.query("ROLLBACK");
    }
    return least;
  }

  private long committing(SimulatedClient client, String sql) {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 3; i++, lastId += SIZE) {
      least = Math.min(least, requests(client, batch(sql, lastId + 1, SIZE)));
    }
    return least;
  }

  private long requests(SimulatedClient client, List<Call> calls) {
    long before = requests();
    assertThat(client.pipeline(calls)).hasSameSizeAs(calls);
    return requests() - before;
  }

  private long requests() {
    var node = Objects.requireNonNull(Objects.requireNonNull(gateway().sql()).node());
    String name = "massif_range_requests_total ";
    return new String(node.services().metrics().text(), UTF_8)
        .lines()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length())))
        .sum();
  }

  private SimulatedMachine gateway() {
    return world.cluster().machines().getFirst();
  }
}
