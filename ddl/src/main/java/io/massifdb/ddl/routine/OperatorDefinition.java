package io.massifdb.ddl.routine;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.OperatorFunctions;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import java.util.List;
import java.util.Objects;

/// CREATE OPERATOR.
final class OperatorDefinition {
  private OperatorDefinition() {}

  static SchemaChange create(RoutineChange.CreateOperator create, DdlContext given) {
    RoutineChange.Name name = create.operator();
    DdlContext context = given.forCreating(name.name(), false);
    long schemaId = context.targetSchema(name.name()).id();
    RoutineDescriptor function = function(create, context);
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
            Signatures.parameters(Objects.requireNonNull(name.parameters()), context),
            function.result(),
            function.returnsSet(),
            RoutineBody.of("internal", "").withReferences(List.of(function.id())),
            RoutineOptions.initial(function.returnsSet()),
            null);
    if (Signatures.namesake(operator, context) != null) {
      throw new SqlException(
          SqlState.DUPLICATE_FUNCTION, "operator " + operator.name() + " already exists");
    }
    return RoutineDefinition.store(operator, false, context);
  }

  private static RoutineDescriptor function(
      RoutineChange.CreateOperator create, DdlContext context) {
    var name =
        new RoutineChange.Name(
            RoutineChange.Word.FUNCTION, create.function(), create.operator().parameters());
    RoutineDescriptor function = Signatures.find(name, context);
    if (function == null) {
      throw FunctionLibrary.functions(OperatorFunctions.entry(DdlContext.last(name.name())))
              .isEmpty()
          ? Signatures.missing(name, context)
          : new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "an operator over a built-in function is not supported",
              null,
              "Wrap the function in one in SQL.");
    }
    if (function.kind() != RoutineDescriptor.Kind.FUNCTION) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, function.signature() + " is not a function");
    }
    if (!context.rights().may("execute", function)) {
      throw Rights.denied("function", function.name());
    }
    return function;
  }
}
