package io.massifdb.sqlengine.execution.retry;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatementUndoTest {
  private final Map<String, PreparedStatement> statements = new HashMap<>();
  private final StatementUndo undo = new StatementUndo(statements);

  @Test
  void theStatementsOfTheMarkReturnAndCanBeReplacedAgain() {
    prepare("kept", "SELECT 1");
    prepare("closed", "SELECT 2");
    Map<String, PreparedStatement> before = Map.copyOf(statements);

    undo.mark();
    prepare("kept", "SELECT 3");
    undo.aboutToReplace(null);
    statements.clear();
    prepare("added", "SELECT 4");
    Map<String, PreparedStatement> after = Map.copyOf(statements);

    Runnable redo = undo.undo();
    assertThat(statements).isEqualTo(before);
    redo.run();
    assertThat(statements).isEqualTo(after);
  }

  private void prepare(String name, String sql) {
    undo.aboutToReplace(name);
    statements.put(name, new PreparedStatement(sql, null, List.of(), List.of()));
  }
}
