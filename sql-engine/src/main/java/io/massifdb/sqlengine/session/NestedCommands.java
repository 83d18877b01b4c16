package io.massifdb.sqlengine.session;

import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.authorization.OwnerWork;
import io.massifdb.sqlengine.cursor.CursorCommands;
import io.massifdb.sqlengine.cursor.Portals;
import io.massifdb.sqlengine.nested.NestedStatements;
import io.massifdb.sqlengine.prepared.Arguments;
import io.massifdb.sqlengine.transaction.RetryUndo;
import io.massifdb.sqlengine.transaction.SessionCommit;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;

/** Runs the commands and the DDL of routines as those of the client are run. */
record NestedCommands(
    StatementRunner runner,
    SessionTransaction transaction,
    SessionCommit sessionCommit,
    CursorCommands cursors,
    Portals portals,
    RetryUndo round,
    MessageWriter writer,
    SessionUser user)
    implements NestedStatements.Commands {
  @Override
  public void run(ParsedStatement parsed, Arguments arguments) {
    if (user.isRestricted() && outlastsStatement(parsed.statement())) {
      throw OwnerWork.refused("change the state of the session");
    }
    if (parsed.statement() instanceof Statement.Prepare
        || parsed.statement() instanceof Statement.Deallocate) {
      round.giveUp();
      transaction.nesting().neverRepeat(); // a rollback would not take it back
    }
    runner.runCommand(parsed, arguments, true);
  }

  private static boolean outlastsStatement(Statement statement) {
    return statement instanceof Statement.Prepare
        || statement instanceof Statement.Deallocate
        || statement instanceof Statement.Discard
        || statement instanceof Statement.Listen
        || statement instanceof Statement.Unlisten
        || (statement instanceof Statement.DeclareCursor cursor && cursor.hold());
  }

  @Override
  public void endTransaction(boolean commit, boolean chain) {
    Statement.TransactionModes modes = transaction.modes();
    try {
      if (commit) {
        cursors.holdAll();
        portals.closeCursors();
        sessionCommit.commit();
        writer.release(); // no retry can take its notices back any more
      } else {
        portals.closeCursors();
        transaction.rollback();
      }
    } finally {
      transaction.ensure();
    }
    if (chain) {
      transaction.setModes(modes);
    }
  }
}
