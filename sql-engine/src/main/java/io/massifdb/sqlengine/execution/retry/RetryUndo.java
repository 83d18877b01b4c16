package io.massifdb.sqlengine.execution.retry;

import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Returns a session to its state at the start of a round (a query text, or a batch up to its
/// Sync), so that all the round's messages can be run again. That is possible if no transaction was
/// open at the start, none has ended since, and nothing was done that survives a rollback.
public final class RetryUndo {
  private final Map<String, PreparedStatement> statements;

  /// The previous statement of each name that the round prepared or closed; null if there was none.
  private final Map<String, @Nullable PreparedStatement> replaced = new LinkedHashMap<>();

  private boolean possible;
  private int undone;

  public RetryUndo(Map<String, PreparedStatement> statements) {
    this.statements = statements;
  }

  public void begin(boolean idle) {
    possible = idle;
    undone = 0;
    replaced.clear();
  }

  public boolean isPossible() {
    return possible && undone < Attempts.ATTEMPTS_MAX;
  }

  int undone() {
    return undone;
  }

  /// Prevents a retry, because something happened that cannot be undone.
  public void preventRetry() {
    possible = false;
  }

  public void aboutToRun(Statement statement) {
    possible &=
        switch (statement) {
          case Utility.Rollback _, Utility.FinishPrepared _ -> false;
          case Statement.Planned _, Utility.TransactionControl _ -> true;
          case Utility.SetTransaction _, Utility.SetVariable _, Utility.SetConstraints _ -> true;
          case Ddl _, Utility _, JobStatement _ -> false;
        };
  }

  public void aboutToReplace(String statement) {
    if (possible && !replaced.containsKey(statement)) {
      replaced.put(statement, statements.get(statement));
    }
  }

  /// Restores the prepared statements, and returns how often this round has been undone.
  public int undo() {
    replaced.forEach((name, before) -> {
      if (before == null) {
        statements.remove(name);
      } else {
        statements.put(name, before);
      }
    });
    return ++undone;
  }
}
