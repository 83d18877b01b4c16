package io.massifdb.sqlengine.session;

import io.massifdb.pgwire.MessageWriter;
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
    MessageWriter writer)
    implements NestedStatements.Commands {
  @Override
  public void run(ParsedStatement parsed, Arguments arguments) {
    if (parsed.statement() instanceof Statement.Prepare
        || parsed.statement() instanceof Statement.Deallocate) {
      round.giveUp();
      transaction.neverRepeat(); // a rollback would not take it back
    }
    runner.runCommand(parsed, arguments, true);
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
