package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A row that violates a key or an exclusion constraint waits for the transaction that is changing
/// its rival, and then meets the outcome.
@Tag("slow")
class LeavingRowsTest {
  private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";

  private final ThreeSessions s = new ThreeSessions();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EXCLUDE USING gist (slot WITH &&)                                 | [3,9) | 23P01
          EXCLUDE USING gist (slot WITH &&)                                 | [1,5) | 23P01
          EXCLUDE USING gist (slot WITH &&) DEFERRABLE                      | [3,9) | 23P01
          EXCLUDE USING gist (slot WITH &&) DEFERRABLE INITIALLY DEFERRED   | [3,9) | 23P01
          UNIQUE (slot)                                                     | [1,5) | 23505
          UNIQUE (slot) DEFERRABLE                                          | [1,5) | 23505
          PRIMARY KEY (slot) DEFERRABLE INITIALLY DEFERRED                  | [1,5) | 23505
          """)
  void theWriterMeetsTheOutcome(String constraint, String slot, String violation) {
    s.play(() -> {
      s.a.run("CREATE TABLE b (slot int4range, n int, " + constraint + ")");
      String insert = "INSERT INTO b VALUES ('" + slot + "', 2)";
      String apart = slot.equals("[1,5)") ? "'[0,1)'" : "'[1,3)'";
      for (String level : List.of("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE")) {
        s.b.run("SET default_transaction_isolation = '" + level + "'");
        assertThat(after("DELETE FROM b", "COMMIT", insert)).as(level).isEqualTo("ok 2");
        assertThat(after("DELETE FROM b", "ROLLBACK", insert)).isEqualTo(violation + " 1");
        assertThat(after("UPDATE b SET slot = " + apart, "COMMIT", insert)).isEqualTo("ok 1,2");
      }
      String block = BEGIN + "; TABLE t; " + insert + "; COMMIT";
      assertThat(after("DELETE FROM b", "COMMIT", block)).isEqualTo("ok 2");
      assertThat(after("UPDATE b SET slot = '[20,30)'", "COMMIT", block)).isEqualTo("ok 1,2");

      // A row that is only locked stays, so there is nothing to wait for.
      reset();
      s.a.run(BEGIN, "SELECT FROM b FOR UPDATE");
      assertThat(s.b.outcome(insert)).startsWith(violation);
      s.a.run("COMMIT");
    });
  }

  @ParameterizedTest
  @CsvSource({"READ COMMITTED", "SERIALIZABLE"})
  void doNothingSkipsTheRowOnlyIfItsRivalStays(String level) {
    s.play(() -> {
      s.a.run("CREATE TABLE b (slot int4range, n int, EXCLUDE USING gist (slot WITH &&))");
      s.b.run("SET default_transaction_isolation = '" + level + "'");
      String insert = "INSERT INTO b VALUES ('[1,5)', 2) ON CONFLICT DO NOTHING";
      assertThat(after("DELETE FROM b", "COMMIT", insert)).isEqualTo("ok 2");
      assertThat(after("DELETE FROM b", "ROLLBACK", insert)).isEqualTo("ok 1");
      assertThat(after("UPDATE b SET n = 3", "COMMIT", insert)).isEqualTo("ok 3");
      assertThat(after("UPDATE b SET slot = '[5,9)'", "COMMIT", insert)).isEqualTo("ok 1,2");
      assertThat(after("DELETE FROM b", "INSERT INTO b VALUES ('[1,5)', 3); COMMIT", insert))
          .isEqualTo("ok 3");
    });
  }

  private void reset() {
    s.a.run("DELETE FROM b", "INSERT INTO b VALUES ('[1,5)', 1)");
  }

  /// Returns the outcome of a write that waits for a change of the table's row, and then all `n`.
  private String after(String change, String end, String write) {
    reset();
    s.a.run(BEGIN, change);
    Supplier<String> waiter = s.b.start(write);
    s.a.run(end);
    String outcome = waiter.get().split(" ", 2)[0];
    return outcome + " " + String.join(",", s.c.rows("SELECT n FROM b ORDER BY n"));
  }
}
