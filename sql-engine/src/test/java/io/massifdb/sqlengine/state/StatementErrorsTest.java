package io.massifdb.sqlengine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.sqlengine.TestTables;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import io.massifdb.txnlayer.DeadlockException;
import io.massifdb.txnlayer.LockNotAvailableException;
import io.massifdb.txnlayer.StatementRetryException;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionRetryException;
import org.junit.jupiter.api.Test;

class StatementErrorsTest {
  @Test
  void conflictsAreRetriedAndHaveTheStatesOnWhichClientsRetry() {
    assertError(new TransactionRetryException("pushed"), "40001", true);
    assertError(new StatementRetryException("changed"), "40001", true);
    assertError(new TransactionAbortedException("aborted"), "40001", true);
    assertError(new StaleCatalogException("altered"), "40001", true);
    assertError(new DeadlockException("cycle"), "40P01", true);
  }

  @Test
  void whatTheClientAskedForIsNotRetried() {
    assertError(new LockNotAvailableException("NOWAIT"), "55P03", false);
    assertError(new TransactionCancelledException("cancel"), "57014", false);
    assertError(new SqlException(SqlState.SERIALIZATION_FAILURE, "raised"), "40001", false);
  }

  @Test
  void aBugIsNotDisguisedAsAnSqlError() {
    RuntimeException bug = new IllegalStateException();
    assertThatThrownBy(() -> StatementErrors.sql(bug, TestTables.EMPTY, EvaluationContext.NONE))
        .isSameAs(bug);
  }

  private static void assertError(RuntimeException failure, String state, boolean retryable) {
    assertThat(
            StatementErrors.sql(failure, TestTables.EMPTY, EvaluationContext.NONE).state().code())
        .as("%s", failure)
        .isEqualTo(state);
    assertThat(StatementErrors.isRetryable(failure)).as("%s", failure).isEqualTo(retryable);
  }
}
