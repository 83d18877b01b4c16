package io.massifdb.ddl.routine;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.TypeChange;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the function that CREATE CAST names, and checks that it converts between the types.
public final class CastFunction {
  private CastFunction() {}

  /// Returns the id of the function, or 0 for WITH INOUT.
  public static long of(TypeChange.CreateCast create, DdlContext context) {
    RoutineChange.Name name = create.function();
    if (name == null) {
      return 0;
    }
    if (Stream.of(create.source(), create.target())
        .map(context::resolveForColumn)
        .anyMatch(it -> it.catalogOid() != it.oid())) {
      throw unsupported("a cast from or to a domain")
          .withHint("PostgreSQL ignores such a cast. Create it for the domain's base type.");
    }
    if (Stream.of(create.source(), create.target())
        .anyMatch(it -> context.resolveForColumn(it).oid() != context.resolve(it).oid())) {
      throw unsupported("a cast by a function from or to the row type of a table");
    }
    SqlType source = context.resolve(create.source());
    SqlType target = context.resolve(create.target());
    if (Signatures.find(name, context) == null
        && !FunctionLibrary.functions(DdlContext.last(name.name())).isEmpty()) {
      throw unsupported("a cast by a built-in function")
          .withHint("Name a function in SQL that calls it.");
    }
    RoutineDescriptor function = Signatures.existing(name, context);
    List<SqlType> inputs = function.inputTypes();
    require(
        !inputs.isEmpty() && inputs.size() <= 3, "cast function must take one to three arguments");
    if (inputs.getFirst().kind().isPolymorphic()) {
      throw unsupported("a cast by a polymorphic function");
    }
    require(
        inputs.getFirst().domain() == null && isAlike(source, inputs.getFirst()),
        "argument of cast function must match or be binary-coercible from source data type");
    require(
        inputs.size() < 2 || inputs.get(1).equals(SqlType.INT4),
        "second argument of cast function must be type integer");
    require(
        inputs.size() < 3 || inputs.get(2).equals(SqlType.BOOLEAN),
        "third argument of cast function must be type boolean");
    require(
        isAlike(function.result(), target),
        "return data type of cast function must match or be binary-coercible to target data type");
    require(
        function.kind() == RoutineDescriptor.Kind.FUNCTION,
        "cast function must be a normal function");
    require(!function.returnsSet(), "cast function must not return a set");
    if (source.oid() == target.oid() && inputs.size() > 1) {
      throw unsupported("a cast that applies a length to its own type");
    }
    return function.id();
  }

  private static boolean isAlike(SqlType from, SqlType to) {
    Set<TypeKind> strings = Set.of(TypeKind.TEXT, TypeKind.VARCHAR);
    return from.oid() == to.oid() || (strings.contains(from.kind()) && strings.contains(to.kind()));
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new SqlException(SqlState.INVALID_OBJECT_DEFINITION, message);
    }
  }

  private static SqlException unsupported(String what) {
    return new SqlException(SqlState.FEATURE_NOT_SUPPORTED, what + " is not supported");
  }
}
