package io.massifdb.expression.function;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;

/// The functions that name a collation or its version.
public final class CollationFunctions {
  private CollationFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry
        .lax("pg_collation_for(any) text", (_, site) -> name(site.arguments().getFirst()))
        .with(Function.Flag.STABLE);
  }

  public static void registerVersions(FunctionRegistry registry) {
    for (String name :
        List.of("pg_collation_actual_version", "pg_database_collation_actual_version")) {
      registry
          .strict(name + "(oid) text", (a, site) -> site.context().catalog().call(name, List.of(a)))
          .with(Function.Flag.VOLATILE, Function.Flag.GATEWAY_ONLY);
    }
  }

  private static String name(SqlType type) {
    TypeKind kind = (type.isArray() ? type.elementType() : type).kind();
    if (kind.category() != 'S') {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH, "collations are not supported by type " + type.displayName());
    }
    Collation collation = type.statedCollation();
    return Quoting.identifier(
        collation != null ? collation.name() : kind == TypeKind.NAME ? "C" : "default");
  }
}
