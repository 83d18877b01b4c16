package io.massifdb.sqlengine.execution.retry;

import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Takes back what a transaction has done to the session's prepared statements, which no rollback
/// does.
final class StatementUndo {
  private final Map<String, PreparedStatement> statements;

  /// The earlier statement of each name that was prepared or closed; null if there was none.
  private final Map<String, @Nullable PreparedStatement> replaced = new LinkedHashMap<>();

  StatementUndo(Map<String, PreparedStatement> statements) {
    this.statements = statements;
  }

  /// Makes the present statements the ones that [#undo] returns to.
  void mark() {
    replaced.clear();
  }

  /// @param name null for all statements
  void aboutToReplace(@Nullable String name) {
    if (name == null) {
      statements.keySet().forEach(this::aboutToReplace);
    } else if (!replaced.containsKey(name)) {
      replaced.put(name, statements.get(name));
    }
  }

  /// Restores the statements, and returns an action that brings back those that it has found.
  Runnable undo() {
    Map<String, PreparedStatement> found = new LinkedHashMap<>(statements);
    replaced.forEach((name, before) -> statements.compute(name, (_, _) -> before));
    return () -> {
      statements.clear();
      statements.putAll(found);
    };
  }
}
