package io.massifdb.sqlengine.execution.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlfrontend.parser.SqlParser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryUndoTest {
  private final Map<String, PreparedStatement> statements = new HashMap<>();
  private final RetryUndo round = new RetryUndo(statements);

  @ParameterizedTest
  @CsvSource({
    "SELECT 1, true",
    "UPDATE t SET a = 1, true",
    "BEGIN, true",
    "SET work_mem = 100, true",
    "ROLLBACK, false",
    "CREATE TABLE t (), false",
    "DEALLOCATE ALL, false",
    "PREPARE p AS SELECT 1, false"
  })
  void aRoundIsRepeatedOnlyIfARollbackUndoesAllOfIt(String sql, boolean possible) {
    round.begin(true);
    round.aboutToRun(SqlParser.parseOne(sql).statement());
    round.aboutToRun(SqlParser.parseOne("SELECT 2").statement());
    assertThat(round.isPossible()).isEqualTo(possible);
  }

  @Test
  void aRoundThatBeganInsideATransactionIsNotRepeated() {
    round.begin(false);
    assertThat(round.isPossible()).isFalse();
  }

  @Test
  void retriesAreBoundedForEachRound() {
    round.begin(true);
    for (int retry = 1; retry <= Attempts.ATTEMPTS_MAX; retry++) {
      assertThat(round.isPossible()).isTrue();
      assertThat(round.undo()).isEqualTo(retry);
    }
    assertThat(round.isPossible()).isFalse();
    round.begin(true);
    assertThat(round.isPossible()).isTrue();
  }

  @Test
  void undoingRestoresThePreparedStatementsOfTheRoundsStart() {
    round.begin(true);
    prepare("kept", "SELECT 1");
    Map<String, PreparedStatement> before = Map.copyOf(statements);

    round.begin(true);
    prepare("kept", "SELECT 2");
    prepare("kept", "SELECT 3");
    prepare("added", "SELECT 4");
    assertThat(round.undo()).isOne();
    assertThat(statements).isEqualTo(before);
  }

  private void prepare(String name, String sql) {
    round.aboutToReplace(name);
    statements.put(name, new PreparedStatement(sql, null, List.of(), List.of()));
  }
}
