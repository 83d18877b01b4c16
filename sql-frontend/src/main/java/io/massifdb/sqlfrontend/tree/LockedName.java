package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/// A name in FROM whose rows are locked. The lock belongs to this reference, wherever in a
/// statement it stands; other references to the same table read without.

public final class LockedName extends SqlIdentifier {
  private final RowLock lock;
  private final boolean written;

  private LockedName(List<String> names, SqlParserPos pos, RowLock lock, boolean written) {
    super(names, pos);
    this.lock = lock;
    this.written = written;
  }

  static LockedName byClause(SqlIdentifier name, RowLock lock) {
    RowLock both = name instanceof LockedName before ? before.lock.and(lock) : lock;
    return new LockedName(name.names, name.getParserPosition(), both, true);
  }

  /// The table that a statement changes.
  public static LockedName byChange(SqlIdentifier name) {
    return new LockedName(name.names, name.getParserPosition(), RowLock.OF_CHANGE, false);
  }

  public RowLock lock() {
    return lock;
  }

  /// Whether the statement's text asks for the lock, which takes a privilege of its own.
  public boolean isWritten() {
    return written;
  }

  @Override
  public SqlNode clone(SqlParserPos pos) {
    return new LockedName(names, pos, lock, written);
  }
}
