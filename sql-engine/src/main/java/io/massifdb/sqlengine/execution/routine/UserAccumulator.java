package io.massifdb.sqlengine.execution.routine;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.routine.AggregateParts;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.function.OperatorFunctions;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.Polymorphism;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Footprint;
import io.massifdb.expression.vector.Accumulator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes a user-defined aggregate by calling its transition function and its final function.
final class UserAccumulator implements Accumulator {
  private static final long GROUP_BYTES = 32;

  /// Marks a group whose first value will become its state.
  private static final Object UNSET = new Object();

  private final SqlType state;
  private final Step transition;
  private final @Nullable Step finish;
  private final @Nullable Object initial;
  private final List<@Nullable Object> states = new ArrayList<>();
  private long stateBytes;

  /// One of the aggregate's functions.
  ///
  /// @param given the types of the values passed to it, which may differ from its parameter types
  private record Step(Function.Scalar code, boolean strict, List<SqlType> given, CallSite site) {
    @Nullable Object call(@Nullable Object[] values) {
      for (int i = 0; i < values.length; i++) {
        if (!given.get(i).sameKind(site.arguments().get(i))) {
          values[i] =
              Casts.cast(values[i], given.get(i), site.arguments().get(i), false, site.context());
        }
      }
      return strict && Arrays.asList(values).contains(null) ? null : code.call(values, site);
    }
  }

  UserAccumulator(RoutineDescriptor aggregate, CallSite site, SessionRoutines routines) {
    AggregateParts parts = requireNonNull(aggregate.body().aggregate());
    EvaluationContext context = site.context();
    state = Polymorphism.instantiated(parts.state(), aggregate.inputTypes(), site.arguments());
    List<SqlType> all = new ArrayList<>(site.arguments());
    all.addFirst(state);
    transition = step(parts.transition(), new CallSite(context, all, state), routines);
    AggregateParts.Support last = parts.finish();
    finish =
        last == null
            ? null
            : step(
                last,
                new CallSite(context, parts.finishExtra() ? all : List.of(state), site.result()),
                routines);
    String text = parts.initial();
    initial =
        text != null
            ? Casts.cast(text, SqlType.UNKNOWN, state, false, context)
            : transition.strict() ? UNSET : null;
  }

  private static Step step(
      AggregateParts.Support function, CallSite site, SessionRoutines routines) {
    long id = function.id();
    if (id != 0) {
      return new Step(
          (values, at) -> routines.call(id, values, at),
          routines.routine(id).options().strict(),
          site.arguments(),
          site);
    }
    ResolvedFunction builtIn =
        FunctionLibrary.resolveOrThrow(OperatorFunctions.entry(function.name()), site.arguments());
    return new Step(
        (Function.Scalar) builtIn.function().implementation(),
        OperatorFunctions.isStrict(builtIn.function()),
        site.arguments(),
        new CallSite(site.context(), builtIn.arguments(), builtIn.result()));
  }

  @Override
  public void ensureGroups(int count) {
    while (states.size() < count) {
      states.add(initial);
    }
  }

  @Override
  public void add(Batch batch, Vector[] arguments, int[] groups) {
    @Nullable Object[] values = new @Nullable Object[arguments.length];
    for (int i = 0; i < batch.size(); i++) {
      transition.site().context().checkCancelled();
      for (int a = 0; a < values.length; a++) {
        values[a] = arguments[a].get(batch.row(i));
      }
      addRow(groups[i], values);
    }
  }

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {
    if (transition.strict() && Arrays.asList(arguments).contains(null)) {
      return;
    }
    Object before = states.get(group);
    @Nullable Object[] values = new @Nullable Object[arguments.length + 1];
    values[0] = before;
    System.arraycopy(arguments, 0, values, 1, arguments.length);
    Object after = UNSET.equals(before) ? arguments[0] : transition.call(values);
    stateBytes += bytes(after) - bytes(before);
    states.set(group, after);
  }

  private static long bytes(@Nullable Object value) {
    return value == null || UNSET.equals(value) ? 0 : Footprint.of(value);
  }

  @Override
  public SqlType stateType() {
    return state;
  }

  @Override
  public @Nullable Object state(int group) {
    Object value = states.get(group);
    return UNSET.equals(value) ? null : value;
  }

  @Override
  public void merge(int group, @Nullable Object other) {
    throw new AssertionError("a user's aggregate is never divided");
  }

  @Override
  public @Nullable Object result(int group) {
    if (finish == null) {
      return state(group);
    }
    @Nullable Object[] values = new @Nullable Object[finish.given().size()];
    values[0] = state(group);
    return finish.call(values);
  }

  @Override
  public long memoryBytes() {
    return states.size() * GROUP_BYTES + Math.max(0, stateBytes);
  }
}
