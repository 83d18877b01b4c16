package io.massifdb.sqlengine.execution.portal;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The values bound to a command: parameters for the query in EXPLAIN, DECLARE and CREATE TABLE AS,
/// and result formats for FETCH and EXECUTE.
public record Arguments(
    List<@Nullable SqlType> types, List<@Nullable Object> values, short[] formats) {
  public static final Arguments NONE = new Arguments(List.of(), List.of(), new short[0]);

  /// Throws 42P02 unless each of the statement's parameters has a value.
  public void requireFor(ParsedStatement statement) {
    if (statement.parameterCount() > values.size()) {
      throw new SqlException(
          SqlState.UNDEFINED_PARAMETER, "there is no parameter $" + statement.parameterCount());
    }
  }
}
