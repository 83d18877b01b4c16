package io.massifdb.execution.operator.scan;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.vector.Batch;
import io.massifdb.planner.plan.PhysicalPlan.SystemTableScan;
import io.massifdb.planner.plan.SystemAccess.Lookup;
import io.massifdb.systemcatalog.table.KeyValues;
import io.massifdb.systemcatalog.table.SequenceRow;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads the rows of a system table.
public final class SystemTableOperator implements Operator {
  private final SystemTableScan plan;
  private final ExecutionContext context;
  private final EvaluationContext scope;
  private List<List<@Nullable Object>> rows = List.of();
  private @Nullable List<List<@Nullable Object>> all;
  private List<CompiledExpression> operands = List.of();
  private int next;

  public SystemTableOperator(
      SystemTableScan plan, ExecutionContext context, EvaluationContext scope) {
    this.scope = scope;
    this.plan = plan;
    this.context = context;
    context
        .systemTables()
        .find(plan.schema(), plan.table())
        .ifPresent(table -> table.requireReader(context.system()));
  }

  @Override
  public void open() {
    next = 0;
    rows = Quoting.at(context.system().get().catalog().postgresVersion(), this::read);
  }

  private List<List<@Nullable Object>> read() {
    SystemTable table = table();
    Lookup lookup = plan.access().lookup();
    KeyValues values = lookup == null ? null : values(lookup);
    if (lookup != null && values != null) {
      return table.rows(context.system().get(), plan.ordinals(), lookup.key(), values);
    }
    // A correlated subquery reopens this for each outer row. Only a sequence can change meanwhile.
    if (all == null || table instanceof SequenceRow) {
      all = table.rows(context.system().get(), plan.ordinals());
    }
    return all;
  }

  private SystemTable table() {
    return context
        .systemTables()
        .find(plan.schema(), plan.table())
        .or(() -> SequenceRow.find(context.system().get(), plan.schema(), plan.table()))
        .orElseThrow(() -> new AssertionError("no system table " + plan.table()));
  }

  /// Null if the scan has to deliver all rows.
  private @Nullable KeyValues values(Lookup lookup) {
    Set<Object> values = new HashSet<>();
    try {
      if (operands.isEmpty()) {
        operands = Each.map(lookup.operands(), Evaluator::compile);
      }
      for (CompiledExpression operand : operands) {
        Object value = operand.evaluate(new Batch(1), scope).get(0);
        if (value instanceof ArrayValue array) {
          array.values().stream().filter(Objects::nonNull).forEach(values::add);
        } else if (value != null) {
          values.add(value);
        }
      }
    } catch (SqlException _) {
      return null; // The filter raises it again, unless an earlier condition guards it.
    }
    if (values.isEmpty()) {
      return new KeyValues.OneOf(values);
    }
    return switch (lookup.match()) {
      case EQUAL, ANY_ELEMENT -> new KeyValues.OneOf(values);
      case LIKE -> KeyValues.like((String) values.iterator().next());
      case REGEX -> KeyValues.matching((String) values.iterator().next());
    };
  }

  @Override
  public @Nullable Batch next() {
    if (next >= rows.size()) {
      return null;
    }
    BatchBuilder builder = new BatchBuilder(plan.types());
    int width = plan.ordinals().size();
    while (next < rows.size() && !builder.isFull()) {
      List<@Nullable Object> row = rows.get(next++);
      @Nullable Object[] values = new @Nullable Object[width];
      for (int i = 0; i < width; i++) {
        values[i] = row.get(plan.ordinals().get(i));
      }
      builder.appendDatums(values);
    }
    return builder.takeIfAny();
  }

  @Override
  public void close() {
    rows = List.of();
  }
}
