package io.massifdb.jdbc.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StatementTraitsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "COMMIT",
        ";abort",
        "/* a /* b */ */ end work",
        "rollback and chain",
        "select ';'; -- why\n Commit",
        "rollback to s; rollback",
        "prepare transaction E'x'",
        "create function f() returns int begin atomic select 1; end; end",
        "create procedure p() begin atomic end; end"
      })
  void endsTheTransaction(String sql) {
    assertThat(StatementTraits.of(sql).endsTransaction()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ROLLBACK WORK TO SAVEPOINT s",
        "select '; commit', E'\\'; commit' -- ; commit",
        "do $$ begin perform 1; end $$",
        "prepare transaction as select 1",
        "create function f() returns int begin atomic select case when true then 1 end; end"
      })
  void leavesTheTransactionOpen(String sql) {
    assertThat(StatementTraits.of(sql).endsTransaction()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"COMMIT", "end", "insert into t values (1); commit", "rollback; delete from t"})
  void commits(String sql) {
    assertThat(StatementTraits.of(sql).mayCommit()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ROLLBACK", "abort", "rollback work"})
  void rollsBack(String sql) {
    assertThat(StatementTraits.of(sql).rollsBack()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rollback to a", "rollback to savepoint a", "rollback work to a"})
  void savepointsDoNotEndTheTransaction(String sql) {
    assertThat(StatementTraits.of(sql).rollsBack()).isFalse();
  }

  @Test
  void theEndOfAPreparedTransactionIsNoPlainRollback() {
    assertThat(StatementTraits.of("ROLLBACK PREPARED 'a'").rollsBack()).isFalse();
  }
}
