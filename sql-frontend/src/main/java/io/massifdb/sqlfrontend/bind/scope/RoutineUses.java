package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Tracks calls and inlining of user-defined routines during one pass of the binder.
public final class RoutineUses {
  private final IdentityHashMap<Expr, RoutineDescriptor> called = new IdentityHashMap<>();
  private final IdentityHashMap<Expr, RowType> definitions = new IdentityHashMap<>();
  private final List<Inlined> inlined = new ArrayList<>();
  private final Map<QueryLevel, Inlined> queries = new HashMap<>();
  private final Set<Long> openQueries = new HashSet<>();
  private int expansions;

  /// A body that is being bound in the place of its call.
  public record Inlined(RoutineDescriptor routine, List<Value> arguments) {}

  /// Null unless the expression was bound as a call of a routine.
  public @Nullable RoutineDescriptor called(Expr call) {
    return called.get(call);
  }

  public void noteCall(Expr call, RoutineDescriptor routine) {
    called.put(call, routine);
  }

  /// The column definition list that follows a call in FROM.
  public @Nullable RowType definition(Expr call) {
    return definitions.get(call);
  }

  public void noteDefinition(Expr call, RowType columns) {
    definitions.put(call, columns);
  }

  /// The innermost body being inlined, or null.
  public @Nullable Inlined inlined() {
    return inlined.isEmpty() ? null : inlined.getLast();
  }

  public boolean isInlining(long routineId) {
    return openQueries.contains(routineId)
        || Each.any(inlined, it -> it.routine().id() == routineId);
  }

  /// How many bodies were bound so far.
  public int expansions() {
    return expansions;
  }

  /// How many bodies were bound so far as queries in FROM.
  public int queries() {
    return queries.size();
  }

  /// The body that is bound as a query under this outermost level; null for any other text.
  @Nullable Inlined queryUnder(QueryLevel root) {
    return queries.get(root);
  }

  public <T> T inliningQuery(Inlined body, Scope root, Supplier<T> work) {
    queries.put(root.level(), body);
    openQueries.add(body.routine().id());
    try {
      return work.get();
    } finally {
      openQueries.remove(body.routine().id());
    }
  }

  public <T> T inlining(Inlined body, Supplier<T> work) {
    expansions++;
    inlined.add(body);
    try {
      return work.get();
    } finally {
      inlined.removeLast();
    }
  }
}
