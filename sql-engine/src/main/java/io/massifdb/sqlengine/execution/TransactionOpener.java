package io.massifdb.sqlengine.execution;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.sqlengine.transaction.AsOfTimestamp;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import java.util.List;
import java.util.function.Supplier;

/// Opens the transaction that a statement needs, in the past if it says AS OF SYSTEM TIME.
public final class TransactionOpener {
  private final SessionTransaction transaction;
  private final PlanExecutor executor;

  public TransactionOpener(SessionTransaction transaction, PlanExecutor executor) {
    this.transaction = transaction;
    this.executor = executor;
  }

  /// Opens a transaction for the statement unless one is open, in the past if it says so.
  public void begin(ParsedStatement parsed) {
    boolean inBlock = transaction.status().inBlock();
    transaction.status().ensure();
    AsOf asOf = parsed.asOf();
    if (asOf != null) {
      if (inBlock) {
        throw new SqlException(
            SqlState.READ_ONLY_SQL_TRANSACTION,
            "AS OF SYSTEM TIME needs a transaction of its own",
            null,
            "Use BEGIN AS OF SYSTEM TIME, or put the query in parentheses, so that the clause"
                + " applies to its table.");
      }
      readPast(asOf);
    }
  }

  /// Runs a catalog lookup and ends the transaction that it opened. Left open, it would make the
  /// next statement the second of its transaction, which is not retried after a conflict.
  public <T> T withoutBeginning(Supplier<T> lookup) {
    boolean opened = transaction.status().isIdle();
    try {
      return lookup.get();
    } finally {
      if (opened && transaction.status().isImplicit()) {
        transaction.endPreparation();
      }
    }
  }

  /// Makes the transaction read the past. The clause's time is computed when the transaction
  /// begins.
  public void readPast(AsOf asOf) {
    EvaluationContext context = executor.evaluation(List.of());
    transaction.readPast(
        asOf,
        now -> {
          long millis = AsOfTimestamp.millis(asOf, now, context);
          transaction.kv().noteRecent(AsOfTimestamp.isRecent(millis, now));
          return millis;
        });
  }
}
