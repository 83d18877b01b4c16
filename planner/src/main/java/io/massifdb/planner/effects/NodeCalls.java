package io.massifdb.planner.effects;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.expression.call.Effect;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.Conflict;
import io.massifdb.planner.plan.PartitionTarget;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.RowCheck;
import io.massifdb.planner.plan.WriteDuties;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The calls that one node of a plan makes for a row, without those of its inputs.
final class NodeCalls {
  static final String ANY_SEQUENCE = "";

  private final LongFunction<Effect> routines;
  private final List<String> sequences = new ArrayList<>();
  private final List<PhysicalPlan> queries = new ArrayList<>();
  private final List<Function> functions = new ArrayList<>();
  private Effect effect = Effect.NONE;
  private Effect triggers = Effect.NONE;
  private boolean callsStableRoutine;

  /// Scans are left out: their spans and programs hold no volatile call.
  NodeCalls(PhysicalPlan node, LongFunction<Effect> routines) {
    this.routines = routines;
    switch (node) {
      case PhysicalPlan.Values values -> values.rows().forEach(this::addAll);
      case PhysicalPlan.Compute compute -> {
        addCondition(compute.filter());
        addAll(compute.projections());
      }
      case PhysicalPlan.PointGet get -> {
        addCondition(get.filter());
        addAll(get.projections());
      }
      case PhysicalPlan.KeyLookup lookup -> addCondition(lookup.condition());
      case PhysicalPlan.HashJoin join -> addCondition(join.condition());
      case PhysicalPlan.MergeJoin join -> addCondition(join.condition());
      case PhysicalPlan.NestedLoopJoin join -> addCondition(join.condition());
      case PhysicalPlan.LookupJoin join -> addCondition(join.condition());
      case PhysicalPlan.FunctionScan scan -> {
        add(scan.function());
        addAll(scan.arguments());
      }
      case PhysicalPlan.Mutation write -> writers(write).forEach(this::addWriter);
      default -> {}
    }
  }

  Effect effect() {
    return effect;
  }

  List<Function> functions() {
    return functions;
  }

  boolean callsStableRoutine() {
    return callsStableRoutine;
  }

  /// The effect of the BEFORE and INSTEAD OF triggers of a row.
  Effect triggers() {
    return triggers;
  }

  /// The oid of the sequence of each call of `nextval`.
  List<String> sequences() {
    return sequences;
  }

  /// The plans that a write runs for its rows: checks and ON CONFLICT with sub-queries.
  List<PhysicalPlan> queries() {
    return queries;
  }

  /// The node, and for a partitioned table the nodes that write for it.
  static List<PhysicalPlan.Mutation> writers(PhysicalPlan.Mutation write) {
    List<PhysicalPlan.Mutation> all = new ArrayList<>(List.of(write));
    if (write instanceof PhysicalPlan.PartitionedWrite routed) {
      all.add(routed.statement());
      for (PartitionTarget leaf : routed.targets()) {
        Stream.of(leaf.insert(), leaf.update(), leaf.delete())
            .filter(Objects::nonNull)
            .forEach(all::add);
      }
    }
    return all;
  }

  private void addWriter(PhysicalPlan.Mutation write) {
    switch (write) {
      case PhysicalPlan.PartitionedWrite routed -> {
        for (PartitionTarget leaf : routed.targets()) {
          if (leaf.before() != null) {
            addTriggers(leaf.before().duties());
          }
        }
        return;
      }
      case PhysicalPlan.Insert insert -> {
        addChecks(insert.checks());
        if (insert.conflict() != null) {
          addConflict(insert.conflict().action());
        }
      }
      case PhysicalPlan.Update update -> addChecks(update.checks());
      case PhysicalPlan.Delete _ -> {}
    }
    addTriggers(write.duties());
    addAll(write.returning());
  }

  private void addChecks(List<RowCheck> checks) {
    for (RowCheck check : checks) {
      add(check.condition());
      if (check.query() != null) {
        queries.add(check.query().plan());
      }
    }
  }

  private void addConflict(Conflict.Action action) {
    switch (action) {
      case Conflict.Assignments set -> {
        add(set.condition());
        addAll(set.row());
      }
      case Conflict.Query(PhysicalPlan query) -> queries.add(query);
      case Conflict.Nothing _ -> {}
    }
  }

  private void addTriggers(WriteDuties duties) {
    for (WriteDuties.PlannedTrigger planned : duties.triggers()) {
      Trigger trigger = planned.trigger();
      if (trigger.forEachRow()) {
        add(planned.condition());
        if (trigger.time() != Trigger.Time.AFTER && trigger.action().functionId() != 0) {
          triggers = triggers.and(routines.apply(trigger.action().functionId()));
        }
      }
    }
  }

  /// A condition may compute a stable call once for all rows, as an index scan does.
  private void addCondition(@Nullable Expression condition) {
    add(condition);
    callsStableRoutine = false;
    if (effect == Effect.OBSERVES) {
      effect = Effect.NONE;
    }
  }

  private void addAll(@Nullable List<Expression> expressions) {
    if (expressions != null) {
      expressions.forEach(this::add);
    }
  }

  private void add(@Nullable Expression expression) {
    switch (expression) {
      case null -> {
        return;
      }
      case Expression.Call call -> {
        add(call.function());
        if (call.function().effect() == Effect.DRAWS) {
          sequences.add(sequence(call.arguments().getFirst()));
        }
      }
      case Expression.Quantified quantified -> add(quantified.operator());
      case Expression.Cast cast -> addDomains(cast.type());
      default -> {}
    }
    addAll(expression.children());
  }

  private void add(Function function) {
    functions.add(function);
    long id = RoutineFunctions.idOf(function);
    callsStableRoutine |= id != 0 && function.isStable();
    effect = effect.and(id == 0 ? function.effect() : routines.apply(id));
  }

  private void addDomains(SqlType type) {
    DomainType domain = type.domain();
    RowType row = type.row();
    if (domain != null) {
      addDomains(domain.base());
      domain.checks().forEach(it -> add(Expression.of(it)));
    } else if (row != null) {
      row.types().forEach(this::addDomains);
    } else if (type.user() != null && type.isArray()) {
      addDomains(type.elementWithDomain());
    }
  }

  private static String sequence(Expression argument) {
    return switch (argument) {
      case Expression.Cast cast -> sequence(cast.operand());
      case Expression.Constant(Long oid, _) -> oid.toString();
      case Expression.Constant(String oid, _) when oid.chars().allMatch(Character::isDigit) -> oid;
      default -> ANY_SEQUENCE;
    };
  }
}
