package io.massifdb.sqlengine.session.protocol;

import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.MessageLookahead;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Counts the consecutive repeats of the running statement in the input, as in a JDBC batch.
final class Repetitions {
  private static final int COUNT_MAX = 1_024;

  private Repetitions() {}

  static int of(String sql, Map<String, PreparedStatement> statements, MessageLookahead upcoming) {
    var messages = upcoming.messages();
    String unnamed = text(statements.get(""));
    boolean bound = false;
    int count = 0;
    while (count < COUNT_MAX) {
      switch (messages.get()) {
        case FrontendMessage.Parse parse when parse.name().isEmpty() -> unnamed = parse.sql();
        case FrontendMessage.Bind bind when bind.portal().isEmpty() -> {
          String name = bind.statement();
          bound = sql.equals(name.isEmpty() ? unnamed : text(statements.get(name)));
        }
        case FrontendMessage.Describe _ -> {}
        case FrontendMessage.Execute execute when execute.portal().isEmpty() -> {
          if (!bound) {
            return count;
          }
          bound = false;
          count++;
        }
        case null, default -> {
          return count;
        }
      }
    }
    return count;
  }

  private static @Nullable String text(@Nullable PreparedStatement statement) {
    return statement == null ? null : statement.sql();
  }
}
