package io.massifdb.sqlengine.session.dispatch;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.OwnerWork;
import io.massifdb.sqlengine.execution.nested.NestedStatements;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.statement.commit.SessionCommit;
import io.massifdb.sqlengine.statement.cursor.CursorCommands;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.user.SessionUser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import org.jspecify.annotations.Nullable;

/// Runs the commands and DDL of routines in the same way as the client's.
public record NestedCommands(
    CommandRunner commands,
    SessionTransaction transaction,
    SessionCommit sessionCommit,
    CursorCommands cursors,
    Portals portals,
    ResultSink results,
    SessionUser user)
    implements NestedStatements.Commands {
  @Override
  public void requireNestable(ParsedStatement statement) {
    ParsedStatement parsed = commands.executed(statement);
    if (parsed.statement() instanceof Utility.TransactionControl) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "unsupported transaction command in a routine");
    }
    if (parsed.statement() instanceof Utility.Copy) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot COPY to/from client in a routine");
    }
    String command = commands.standaloneName(parsed);
    if (command != null) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION, command + " cannot be executed from a function");
    }
  }

  @Override
  public void run(ParsedStatement parsed, Arguments arguments) {
    Statement statement = commands.executed(parsed).statement();
    String lasting = user.isRestricted() ? lastingEffect(statement) : null;
    if (lasting != null) {
      throw OwnerWork.refused(lasting);
    }
    if (statement instanceof Utility.Prepare || statement instanceof Utility.Deallocate) {

      transaction.nesting().neverRepeat(); // a rollback would not undo it
    }
    commands.run(parsed, arguments, true);
  }

  /// Describes how the statement changes the session beyond its own end; null if it does not.
  private static @Nullable String lastingEffect(Statement statement) {
    return switch (statement) {
      case Utility.SessionChange it -> "execute " + it.tag().split(" ", 2)[0];
      case Utility.DeclareCursor cursor when cursor.hold() -> "create a cursor WITH HOLD";
      default -> null;
    };
  }

  @Override
  public void endTransaction(boolean commit, boolean chain) {
    Utility.TransactionModes modes = transaction.characteristics().modes();
    try {
      if (commit) {
        cursors.holdAll();
        portals.closeCursors();
        sessionCommit.commit();
        results.release(); // no retry can discard its notices any more
      } else {
        portals.closeCursors();
        transaction.rollback();
      }
    } finally {
      transaction.status().ensure();
    }
    if (chain) {
      transaction.characteristics().setModes(modes);
    }
  }
}
