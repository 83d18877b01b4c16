package io.massifdb.planner.translate;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.SystemTableScan;
import io.massifdb.planner.plan.SystemAccess;
import io.massifdb.planner.plan.SystemAccess.Lookup;
import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.systemcatalog.table.SequenceRow;
import io.massifdb.systemcatalog.table.SystemKey;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// Plans the read of a system table.
final class SystemReads {
  /// The cost of opening a scan and finding its rows in memory.
  private static final double OPEN = 10;

  /// The cost of a row, whose values are boxed and sometimes have to be built.
  private static final double ROW = 4;

  /// The names that a pattern is expected to match.
  private static final double NAMES_LIKE = 3;

  private static final double ELEMENTS = 10;

  private SystemReads() {}

  static Piece of(
      SystemRelation relation,
      CatalogSnapshot catalog,
      SortedSet<Integer> needed,
      List<Expression> conditions) {
    List<OutputColumn> columns = new ArrayList<>();
    int[] positions = new int[relation.columns().size()];
    Arrays.fill(positions, Piece.ABSENT);
    for (int column : needed) {
      positions[column] = columns.size();
      SystemColumn read = relation.columns().get(column);
      columns.add(new OutputColumn(read.name(), read.type()));
    }
    SystemTable table =
        SystemTables.standard()
            .find(relation.schema(), relation.name())
            .orElseGet(() ->
                new SequenceRow(
                    (SequenceDescriptor)
                        catalog.relation(Integer.toUnsignedLong(relation.oid())).orElseThrow(),
                    relation.schema()));
    int objects = table.keys().isEmpty() ? 0 : catalog.roughSize();
    SystemAccess best = access(null, table.expectedRows(objects));
    List<Expression> others = conditions;
    for (SystemKey key : table.keys()) {
      for (Expression condition : conditions) {
        Lookup lookup = new SystemLookups(relation, key).of(condition);
        if (lookup == null) {
          continue;
        }
        double rows =
            Math.min(
                values(lookup) * table.expectedRows(objects, key), table.expectedRows(objects));
        if (best.lookup() == null || rows < best.rows()) {
          best = access(lookup, rows);
          others = Each.filter(conditions, it -> !it.equals(condition));
        }
      }
    }
    // The table's rows have the columns of all versions, and the relation those of one.
    List<String> inRows = Each.map(table.columns(), SystemColumn::name);
    List<Integer> ordinals = Each.map(columns, it -> inRows.indexOf(it.name()));
    PhysicalPlan scan =
        new SystemTableScan(columns, relation.schema(), relation.name(), ordinals, best);
    Piece all = new Piece(scan, positions, best.rows());
    // The estimate of the scan already accounts for the condition on its key.
    return new Piece(all.filtered(conditions).plan(), positions, all.filtered(others).rows());
  }

  private static SystemAccess access(@Nullable Lookup lookup, double rows) {
    return new SystemAccess(lookup, rows, OPEN + rows * ROW);
  }

  private static double values(Lookup lookup) {
    Expression first = lookup.operands().getFirst();
    return switch (lookup.match()) {
      case EQUAL, REGEX -> lookup.operands().size();
      case LIKE -> NAMES_LIKE;
      case ANY_ELEMENT ->
          first instanceof Expression.Constant(ArrayValue array, _)
              ? Math.max(1, array.size())
              : ELEMENTS;
    };
  }
}
