package io.massifdb.sqlengine.backend;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.plancache.PlannedStatement;
import io.massifdb.sqlfrontend.bind.Access;

/** How a transaction uses a table, by the names of PostgreSQL's lock modes. */
public enum TableMode {
  ACCESS_SHARE("AccessShareLock"),
  ROW_SHARE("RowShareLock"),
  ROW_EXCLUSIVE("RowExclusiveLock"),
  SHARE_UPDATE_EXCLUSIVE("ShareUpdateExclusiveLock"),
  /** A fence. It is the only mode that keeps others out. */
  ACCESS_EXCLUSIVE("AccessExclusiveLock");

  private final String text;

  TableMode(String text) {
    this.text = text;
  }

  public String text() {
    return text;
  }

  /** The mode of each table of a statement. */
  public interface ByTable {
    ByTable READING = _ -> ACCESS_SHARE;

    TableMode of(long tableId);
  }

  public static ByTable of(PlannedStatement plan) {
    return plan.readOnly() ? ByTable.READING : table -> of(plan, table);
  }

  /** FOR UPDATE takes the privilege to update, as a change does. */
  private static TableMode of(PlannedStatement plan, long table) {
    for (Access access : plan.accesses()) {
      if (access instanceof Access.OnRelation on
          && on.relationId() == table
          && !on.privilege().equals("select")) {
        boolean changes =
            plan.plan() instanceof PhysicalPlan.Mutation
                || plan.plan() instanceof PhysicalPlan.WithSteps;
        return changes ? ROW_EXCLUSIVE : ROW_SHARE;
      }
    }
    return writesToLeaf(plan.plan(), table) ? ROW_EXCLUSIVE : ACCESS_SHARE;
  }

  private static boolean writesToLeaf(PhysicalPlan plan, long table) {
    return plan instanceof PhysicalPlan.PartitionedWrite write
        ? write.leaves().containsKey(table)
        : plan instanceof PhysicalPlan.WithSteps
            && Each.any(plan.children(), it -> writesToLeaf(it, table));
  }
}
