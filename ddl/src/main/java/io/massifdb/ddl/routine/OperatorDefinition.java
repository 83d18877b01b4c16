package io.massifdb.ddl.routine;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import java.util.List;
import java.util.Objects;

/// CREATE OPERATOR.
final class OperatorDefinition {
  private record Code(RoutineBody body, SqlType result, boolean returnsSet) {}

  private OperatorDefinition() {}

  static SchemaChange create(RoutineChange.CreateOperator create, DdlContext given) {
    RoutineChange.Name name = create.operator();
    DdlContext context = given.forCreating(name.name(), false);
    long schemaId = context.targetSchema(name.name()).id();
    List<RoutineParameter> operands =
        Signatures.parameters(Objects.requireNonNull(name.parameters()), context);
    Code function = function(create, Each.map(operands, RoutineParameter::type), context);
    RoutineDescriptor operator =
        new RoutineDescriptor(
            0,
            context.databaseId(),
            schemaId,
            DdlContext.last(name.name()),
            1,
            Owner.named(context.user()),
            List.of(),
            RoutineDescriptor.Kind.OPERATOR,
            operands,
            function.result(),
            function.returnsSet(),
            function.body(),
            RoutineOptions.initial(function.returnsSet()),
            null);
    if (Signatures.namesake(operator, context) != null) {
      throw new SqlException(
          SqlState.DUPLICATE_FUNCTION, "operator " + operator.name() + " already exists");
    }
    return RoutineDefinition.store(operator, false, context);
  }

  private static Code function(
      RoutineChange.CreateOperator create, List<SqlType> operands, DdlContext context) {
    var name =
        new RoutineChange.Name(
            RoutineChange.Word.FUNCTION, create.function(), create.operator().parameters());
    RoutineDescriptor function = Signatures.find(name, context);
    if (function == null) {
      return builtIn(name, operands, context);
    }
    if (function.kind() != RoutineDescriptor.Kind.FUNCTION) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, function.signature() + " is not a function");
    }
    if (!context.rights().may("execute", function)) {
      throw Rights.denied("function", function.name());
    }
    return new Code(
        RoutineBody.of("internal", "").withReferences(List.of(function.id())),
        function.result(),
        function.returnsSet());
  }

  private static Code builtIn(RoutineChange.Name name, List<SqlType> operands, DdlContext context) {
    List<String> parts = name.name().names;
    String simple = parts.getLast();
    if (parts.size() > 1 && !parts.get(parts.size() - 2).equals(SystemSchemas.PG_CATALOG)) {
      throw Signatures.missing(name, context);
    }
    for (Function function : FunctionLibrary.functions(simple)) {
      if (CatalogRoutines.areSame(function.arguments(), operands)) {
        // The analyses of a statement's effects and dependencies do not look behind an operator.
        if (function.kind() != Function.Kind.SCALAR
            || function.isVolatile()
            || Extension.of(function) != null) {
          throw new SqlException(
                  SqlState.FEATURE_NOT_SUPPORTED,
                  "an operator over the built-in function " + simple + " is not supported")
              .withHint("Wrap the function in one in SQL.");
        }
        context.rights().requireToCall(function);
        return new Code(RoutineBody.of("internal", simple), function.result(), false);
      }
    }
    SqlException omitted = FunctionLibrary.undefined(simple, operands);
    throw FunctionLibrary.functions(simple).isEmpty()
            && omitted.state().equals(SqlState.FEATURE_NOT_SUPPORTED)
        ? omitted
        : Signatures.missing(name, context);
  }
}
