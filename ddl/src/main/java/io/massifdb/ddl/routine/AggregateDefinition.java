package io.massifdb.ddl.routine;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.catalog.routine.AggregateParts;
import io.massifdb.catalog.routine.AggregateParts.Support;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.function.OperatorFunctions;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.Polymorphism;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;

/// CREATE [OR REPLACE] AGGREGATE.
final class AggregateDefinition {
  private record Found(Support support, SqlType result, boolean strict) {}

  private AggregateDefinition() {}

  static SchemaChange create(
      RoutineChange.CreateAggregate create, OptionChanges options, DdlContext given) {
    DdlContext context = given.forCreating(create.name(), false);
    SchemaDescriptor schema = context.targetSchema(create.name());
    RoutineChange.TypeName stateName = create.state();
    SqlIdentifier step = create.functions().get("sfunc");
    if (stateName == null || step == null) {
      throw RoutineDefinition.invalid(
          "aggregate " + (stateName == null ? "stype" : "sfunc") + " must be specified");
    }
    List<RoutineParameter> parameters = Signatures.parameters(create.parameters(), context);
    RoutineDefinition.check(parameters, RoutineDescriptor.Kind.AGGREGATE);
    SqlType state = Signatures.type(stateName, context);
    if (state.kind() == TypeKind.INTERNAL) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "an aggregate with a state of type internal is not supported");
    }
    List<SqlType> all = new ArrayList<>(Each.map(parameters, RoutineParameter::type));
    if (state.kind().isPolymorphic() && !Each.any(all, it -> it.kind().isPolymorphic())) {
      throw RoutineDefinition.invalid("cannot determine transition data type");
    }
    all.addFirst(state);
    Found transition = find(step, all, context);
    if (!state.kind().isPolymorphic() && !transition.result().sameKind(state)) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "return type of transition function %s is not %s"
              .formatted(DdlContext.last(step), state.displayName()));
    }
    String initial = create.values().get("initcond");
    if (initial == null && transition.strict() && (all.size() < 2 || !all.get(1).sameKind(state))) {
      throw RoutineDefinition.invalid(
          "must not omit initial value when transition function is strict and transition type is"
              + " not compatible with input type");
    }
    if (initial != null && !state.kind().isPolymorphic()) {
      var _ = Casts.cast(initial, SqlType.UNKNOWN, state, false, EvaluationContext.NONE);
    }
    boolean extra = Boolean.parseBoolean(create.values().get("finalfunc_extra"));
    SqlIdentifier last = create.functions().get("finalfunc");
    SqlIdentifier combine = create.functions().get("combinefunc");
    Found finish = last == null ? null : find(last, extra ? all : List.of(state), context);
    AggregateParts parts =
        new AggregateParts(
            transition.support(),
            state,
            initial,
            finish == null ? null : finish.support(),
            extra,
            combine == null ? null : find(combine, List.of(state, state), context).support());
    Map<String, String> values =
        Map.of(
            "volatility", "immutable",
            "cost", "1",
            "parallel", create.values().getOrDefault("parallel", "unsafe"));
    RoutineDescriptor.Kind kind = RoutineDescriptor.Kind.AGGREGATE;
    return RoutineDefinition.store(
        new RoutineDescriptor(
            0,
            context.databaseId(),
            schema.id(),
            DdlContext.last(create.name()),
            1,
            Owner.named(context.user()),
            RoutineDescriptor.OF_EVERYBODY,
            kind,
            parameters,
            finish == null ? state : finish.result(),
            false,
            RoutineBody.of(parts),
            options.applied(
                new RoutineChange.Options(values, List.of()), RoutineOptions.initial(false), kind),
            null),
        create.orReplace(),
        context);
  }

  private static Found find(SqlIdentifier name, List<SqlType> types, DdlContext context) {
    boolean polymorphic = Each.any(types, it -> it.kind().isPolymorphic());
    for (RoutineDescriptor routine : Signatures.visible(name, context)) {
      if (routine.kind() == RoutineDescriptor.Kind.FUNCTION
          && !routine.returnsSet()
          && fit(routine.inputTypes(), types)) {
        if (!context.rights().may("execute", routine)) {
          throw Rights.denied("function", routine.name());
        }
        SqlType result =
            polymorphic
                ? routine.result()
                : Polymorphism.instantiated(routine.result(), routine.inputTypes(), types);
        return new Found(new Support(routine.id(), ""), result, routine.options().strict());
      }
    }
    String simple = DdlContext.last(name);
    String entry = OperatorFunctions.entry(simple);
    List<SqlType> samples = Each.map(types, Polymorphism::sample);
    ResolvedFunction builtIn = FunctionLibrary.resolve(entry, samples);
    if (builtIn == null || builtIn.function().kind() != Function.Kind.SCALAR) {
      throw FunctionLibrary.undefined(simple, types);
    }
    context.rights().requireToCall(builtIn.function());
    return new Found(
        new Support(0, simple),
        polymorphic ? builtIn.function().result() : builtIn.result(),
        OperatorFunctions.isStrict(builtIn.function()));
  }

  private static boolean fit(List<SqlType> declared, List<SqlType> given) {
    return declared.size() == given.size()
        && IntStream.range(0, given.size())
            .allMatch(i ->
                declared.get(i).kind().isPolymorphic()
                    || declared.get(i).sameKind(given.get(i))
                    || (declared.get(i).kind() == TypeKind.TEXT
                        && given.get(i).kind() == TypeKind.VARCHAR));
  }
}
