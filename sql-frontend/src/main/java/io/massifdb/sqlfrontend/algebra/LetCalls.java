package io.massifdb.sqlfrontend.algebra;

import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSpecialOperator;

/// An operand that is computed once and read several times: a call of [#LET] over the shared values
/// and, last, a body that reads them by calls of [Bound].
public final class LetCalls {
  public static final SqlOperator LET = new SqlSpecialOperator("LET", SqlKind.OTHER);

  private LetCalls() {}

  /// A value of the innermost LET around it.
  public static final class Bound extends SqlSpecialOperator {
    private final int index;

    public Bound(int index) {
      super("BOUND " + index, SqlKind.OTHER);
      this.index = index;
    }

    public int index() {
      return index;
    }
  }
}
