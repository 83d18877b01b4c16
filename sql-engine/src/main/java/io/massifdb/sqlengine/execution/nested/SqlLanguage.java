package io.massifdb.sqlengine.execution.nested;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.routine.CompiledRoutine;
import io.massifdb.sqlengine.execution.routine.Language;
import io.massifdb.sqlengine.execution.routine.RoutineInstance;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import io.massifdb.sqlfrontend.bind.result.Access;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// LANGUAGE sql.

public final class SqlLanguage implements Language {
  private final NestedStatements nested;
  private final PlanExecutor executor;

  public SqlLanguage(NestedStatements nested, PlanExecutor executor) {
    this.executor = executor;
    this.nested = nested;
  }

  @Override
  public void validate(RoutineDescriptor routine) {
    try {
      if (!routine.body().isStandard()) {
        SqlBodies.checkAsNew(routine.body());
      }
      SqlRoutine body = new SqlRoutine(RoutineInstance.of(routine), nested, executor);
      // With polymorphic types only the syntax can be checked.
      if (!Each.any(routine.inputTypes(), it -> it.kind().isPolymorphic())) {
        var _ = body.plans();
      }
    } catch (SqlException e) {
      // The position refers to the body, not to the client's text.
      throw e.withPosition(0);
    }
  }

  @Override
  public List<Long> references(RoutineDescriptor routine) {
    Set<Long> ids = new TreeSet<>();
    for (PlannedStatement plan :
        new SqlRoutine(RoutineInstance.of(routine), nested, executor).plans()) {
      for (Access access : plan.accesses()) {
        if (access instanceof Access.OnRelation it && it.owner() == null) {
          ids.add(it.relationId());
        }
      }
    }
    ids.remove(routine.id());
    return List.copyOf(ids);
  }

  @Override
  public CompiledRoutine compile(RoutineInstance instance) {
    return new SqlRoutine(instance, nested, executor);
  }
}
