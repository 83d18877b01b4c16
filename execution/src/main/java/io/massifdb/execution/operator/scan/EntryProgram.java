package io.massifdb.execution.operator.scan;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.PlanParts;
import io.massifdb.execution.operator.RowFilter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.program.EntryReader;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Does at the gateway, for entries that were read by key, what a scan's program does at the range:
/// decodes the wanted columns, filters and projects.
final class EntryProgram {
  private static final PlanParts.Kind<PhysicalPlan.PointGet, Columns> OF_GET =
      new PlanParts.Kind<>(get -> Columns.of(get.index(), get.sources()));
  private static final PlanParts.Kind<PhysicalPlan.IndexScan, Columns> OF_SCAN =
      new PlanParts.Kind<>(scan -> Columns.of(scan.index(), scan.sources()));

  /// @param pattern a prototype that is copied and never used itself
  private record Columns(EntryReader pattern, List<SqlType> types) {
    static Columns of(IndexLayout index, List<ScanProgram.Source> sources) {
      ScanProgram program =
          new ScanProgram(index.keyColumns(), index.valueLayout(), sources, null, List.of(), -1);
      return new Columns(new EntryReader(program), program.columnTypes());
    }
  }

  private final EntryReader reader;
  private final List<SqlType> types;
  private final @Nullable RowFilter filter;
  private final @Nullable Expressions projections;

  EntryProgram(PhysicalPlan.IndexScan scan, PlanParts parts) {
    this(parts.get(OF_SCAN, scan), scan.filter(), scan.projections(), parts);
  }

  /// @param projections empty = the wanted columns
  EntryProgram(
      PhysicalPlan.PointGet get,
      @Nullable Expression filter,
      List<Expression> projections,
      PlanParts parts) {
    this(parts.get(OF_GET, get), filter, projections, parts);
  }

  private EntryProgram(
      Columns columns, @Nullable Expression filter, List<Expression> projections, PlanParts parts) {
    this.reader = new EntryReader(columns.pattern);
    this.types = columns.types;
    this.filter = RowFilter.of(filter, parts);
    this.projections = projections.isEmpty() ? null : new Expressions(projections, parts);
  }

  /// Returns the values that are not null, and adds their keys to `present`.
  static List<byte[]> present(List<Key> keys, List<byte @Nullable []> values, List<Key> present) {
    List<byte[]> rows = new ArrayList<>(keys.size());
    for (int i = 0; i < keys.size(); i++) {
      byte[] value = values.get(i);
      if (value != null) {
        present.add(keys.get(i));
        rows.add(value);
      }
    }
    return rows;
  }

  /// The i-th physical row belongs to the i-th entry. A batch with no selected rows is not
  /// projected.
  Batch run(List<Key> keys, List<byte[]> values, EvaluationContext context) {
    Vector[] columns = Batch.vectors(types, keys.size());
    for (Vector column : columns) {
      column.resize(keys.size());
    }
    for (int i = 0; i < keys.size(); i++) {
      reader.read(keys.get(i).bytes(), values.get(i), columns, i);
    }
    Batch passed = new Batch(keys.size(), columns);
    if (filter != null) {
      passed = filter.apply(passed, context);
    }
    if (projections == null || passed.size() == 0) {
      return passed;
    }
    return new Batch(
        passed.rowCount(),
        projections.evaluate(passed, context),
        passed.selection(),
        passed.size());
  }
}
