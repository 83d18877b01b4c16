package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqllocks.lock.LockName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The locks of tables that their creator's node has reserved behave like all others.

class ReservedLocksTest {
  private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";

  private final ThreeSessions s = new ThreeSessions();
  private int tables;

  /// Commits enough DDL for the client's node to reserve the tables that it creates next.
  static void makeBusy(ThreeSessions.Client client) {
    for (int i = 0; i < 8; i++) {
      client.run("COMMENT ON TABLE t IS '" + i + "'", "COMMENT ON TABLE t IS NULL");
    }
  }

  /// Creates a table at the first node, and checks that the node locks it from memory.
  private String reservedTable() {
    makeBusy(s.a);
    String table = "n" + ++tables;
    s.a.run("CREATE TABLE " + table + " (id int PRIMARY KEY, v int)", BEGIN);
    s.a.run("LOCK " + table);
    assertThat(storedQueue(table)).isNull();
    s.a.run("ROLLBACK");
    return table;
  }

  private byte[] storedQueue(String table) {
    long id = Long.parseLong(s.a.rows("SELECT '" + table + "'::regclass::oid").getFirst());
    return s.world
        .cluster()
        .machines()
        .getFirst()
        .sql()
        .node()
        .catalog()
        .entries()
        .get(LockName.object(id).key());
  }

  @Test
  void modesConflictAsOnOtherTables() {
    List<String> modes = List.of("ROW EXCLUSIVE", "SHARE UPDATE EXCLUSIVE", "SHARE");
    s.play(() -> {
      for (ThreeSessions.Client rival : List.of(s.watcher, s.b)) {
        for (String held : modes) {
          for (String wanted : modes) {
            assertThat(isRefused(reservedTable(), held, rival, wanted))
                .as("%s beside %s", wanted, held)
                .isEqualTo(isRefused("t", held, rival, wanted));
          }
        }
      }
    });
  }

  private boolean isRefused(String table, String held, ThreeSessions.Client rival, String wanted) {
    s.a.run(BEGIN, "LOCK " + table + " IN " + held + " MODE");
    rival.run(BEGIN);
    String outcome = rival.outcome("LOCK " + table + " IN " + wanted + " MODE NOWAIT");
    rival.run("ROLLBACK");
    s.a.run("ROLLBACK");
    return outcome.startsWith("55P03");
  }

  @Test
  void writersOfAllNodesWaitForTheChangeAndThenSeeIt() {
    s.play(() -> {
      String table = reservedTable();
      s.a.run(BEGIN, "ALTER TABLE " + table + " ADD CHECK (v > 0)");
      // The sweeper must not take the barrier of a deferred claim for a stale one.
      s.world.sleep(Duration.ofSeconds(10));
      List<Supplier<String>> writers =
          Stream.of(s.watcher, s.b, s.c)
              .map(it -> it.start("INSERT INTO " + table + " VALUES (1, 0)"))
              .toList();
      s.a.run("COMMIT");
      assertThat(writers).allSatisfy(it -> assertThat(it.get()).startsWith("23514"));
    });
  }

  @Test
  void aDeadlockAcrossAReservationIsFound() {
    s.play(() -> {
      String table = reservedTable();
      s.a.run(BEGIN, "LOCK " + table);
      s.b.run(BEGIN, "LOCK t");
      Supplier<String> first = s.a.start("TABLE t");
      String second = s.b.outcome("TABLE " + table);
      s.b.run("ROLLBACK");
      assertThat(List.of(first.get(), second))
          .contains("ok")
          .anyMatch(it -> it.startsWith("40P01"));
    });
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "restart", "pause"})
  void theOthersGoOnWithoutTheCreator(String fault) {
    s.play(() -> {
      String table = reservedTable();
      s.a.run(BEGIN, "ALTER TABLE " + table + " ADD CHECK (v > 0)");
      SimulatedMachine creator = s.world.cluster().machines().getFirst();
      if (fault.equals("pause")) {
        creator.pause();
      } else {
        creator.crash();
      }
      if (fault.equals("restart")) {
        creator.start(false);
      }
      assertThat(s.b.outcome("INSERT INTO " + table + " VALUES (1, 0)")).isEqualTo("ok");
      if (fault.equals("pause")) {
        creator.resume();
        assertThat(s.a.outcome("COMMIT")).isNotEqualTo("ok");
      }
      assertThat(s.c.outcome("INSERT INTO " + table + " VALUES (2, 0)")).isEqualTo("ok");
    });
  }

  @Test
  void aPreparedTransactionKeepsItsLocks() {
    s.play(() -> {
      String written = reservedTable();
      s.a.run(BEGIN, "INSERT INTO " + written + " VALUES (1, 1)", "PREPARE TRANSACTION 'weak'");
      s.a.run(BEGIN);
      assertThat(s.a.outcome("LOCK " + written + " NOWAIT")).startsWith("55P03");
      s.a.run("ROLLBACK", "COMMIT PREPARED 'weak'");

      String locked = reservedTable();
      s.a.run(BEGIN, "LOCK " + locked, "PREPARE TRANSACTION 'strong'");
      Supplier<String> reader = s.b.start("TABLE " + locked);
      s.a.run("COMMIT PREPARED 'strong'");
      assertThat(reader.get()).isEqualTo("ok");
    });
  }

  @Test
  void aReservationEndsAfterAMinute() {
    s.play(() -> {
      String table = reservedTable();
      s.a.run(BEGIN, "LOCK " + table);
      s.world.sleep(Duration.ofSeconds(70));
      assertThat(storedQueue(table)).isNotNull();
      Supplier<String> reader = s.b.start("TABLE " + table);
      s.a.run("COMMIT");
      assertThat(reader.get()).isEqualTo("ok");
    });
  }

  @Test
  void statementsThatRaceForAFreeNameEndAsIfInTurn() {
    s.play(() -> {
      for (String clause : List.of("", "IF NOT EXISTS")) {
        String create = "CREATE TABLE " + clause + " race" + clause.length() + " (id serial)";
        List<String> outcomes = new ArrayList<>();
        for (ThreeSessions.Client client : List.of(s.a, s.b, s.c)) {
          s.world.spawn("racer", () -> outcomes.add(client.outcome(create).split(" ", -1)[0]));
        }
        s.world.sleep(Duration.ofSeconds(5));
        String loser = clause.isEmpty() ? "42P07" : "ok";
        assertThat(outcomes).containsExactlyInAnyOrder("ok", loser, loser);
      }
    });
  }
}
