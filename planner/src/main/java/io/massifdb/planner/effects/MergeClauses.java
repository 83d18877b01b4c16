package io.massifdb.planner.effects;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.expression.call.Effect;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Mutation;
import java.util.List;
import java.util.function.LongFunction;

/// A MERGE normally runs clause by clause: deletions, updates, and then insertions, so that each
/// may take the keys that those before it free.
final class MergeClauses {
  private MergeClauses() {}

  /// Whether running clause by clause would be observable: by a row trigger, or when one UPDATE
  /// takes a key from another.
  static boolean interact(List<Mutation> clauses, LongFunction<Effect> routines) {
    return clauses.size() > 1
        && (Each.any(clauses, it -> firesRowTriggers(it, routines))
            || Each.filter(clauses, MergeClauses::mayMoveKeys).size() > 1);
  }

  private static boolean firesRowTriggers(Mutation clause, LongFunction<Effect> routines) {
    return new NodeCalls(clause, routines).triggers().isAtLeast(Effect.SESSION)
        || NodeCalls.writers(clause).stream()
            .flatMap(it -> it.duties().triggers().stream())
            .anyMatch(it -> it.trigger().forEachRow() && it.trigger().time() == Trigger.Time.AFTER);
  }

  private static boolean mayMoveKeys(Mutation write) {
    if (write instanceof PhysicalPlan.PartitionedWrite routed) {
      // A partition may have keys of its own.
      return mayMoveKeys(routed.statement())
          || Each.any(
              routed.targets(),
              it ->
                  it.update() != null
                      && it.table().indexes().size() > routed.table().indexes().size());
    }
    return write instanceof PhysicalPlan.Update update
        && Each.any(
            update.table().indexes(),
            index ->
                index.excludes()
                    || (index.unique()
                        && (index.condition() >= 0
                            || Each.any(index.keyOrdinals(), it -> mayChange(update, it)))));
  }

  private static boolean mayChange(PhysicalPlan.Update update, int ordinal) {
    return ordinal >= update.row().size()
        || !(update.row().get(ordinal) instanceof Expression.Column old && old.index() == ordinal)
        || Each.any(update.generated(), it -> it.ordinal() == ordinal);
  }
}
