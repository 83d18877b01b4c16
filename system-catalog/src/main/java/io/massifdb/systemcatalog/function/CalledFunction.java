package io.massifdb.systemcatalog.function;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import java.util.ArrayList;
import java.util.List;

/// A function that a client calls by its `pg_proc` oid, outside of a query: drivers do so with
/// large objects.
public record CalledFunction(String name, List<SqlType> arguments, SqlType result) {
  public CalledFunction {
    arguments = List.copyOf(arguments);
  }

  public static CalledFunction of(long oid) {
    FunctionCatalog.Entry entry = FunctionCatalog.function(oid);
    if (entry == null || entry.function() == null) {
      throw new SqlException(
          SqlState.UNDEFINED_FUNCTION, "function with OID " + oid + " does not exist");
    }
    List<SqlType> declared = entry.function().arguments();
    return new CalledFunction(
        entry.name(),
        declared.subList(0, Math.min(declared.size(), entry.arguments().size())),
        entry.function().result());
  }

  /// The call as a query whose parameters are the arguments.
  public String query() {
    List<String> values = new ArrayList<>();
    for (int i = 1; i <= arguments.size(); i++) {
      values.add("$" + i);
    }
    return "SELECT pg_catalog." + Quoting.identifier(name) + "(" + String.join(", ", values) + ")";
  }
}
