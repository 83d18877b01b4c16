package io.massifdb.sqlengine.execution.retry;

import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What it takes to return a session to where it was when the client began to speak, so that all
 * that it has said can be run again. Possible when no transaction was open then, none has ended
 * since, and nothing was done that a rollback leaves.
 */
public final class RetryUndo {
  private final Map<String, PreparedStatement> statements;

  /** What the names that were given or taken meant before; null: nothing. */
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

  /** Something happens that stays. */
  public void giveUp() {
    possible = false;
  }

  public void aboutToRun(Statement statement) {
    possible &=
        switch (statement) {
          case Utility.Rollback _ -> false;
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

  /** Returns how often it was done in this round. */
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
