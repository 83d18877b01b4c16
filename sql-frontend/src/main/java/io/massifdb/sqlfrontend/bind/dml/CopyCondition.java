package io.massifdb.sqlfrontend.bind.dml;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.expression.TableEntries;
import io.massifdb.sqlfrontend.bind.query.RelationLookup;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.Trees;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;

/// Binds the WHERE of COPY FROM as a query of one value. Its parameters are a row's values, for the
/// visible columns that are not generated.
final class CopyCondition {
  private CopyCondition() {}

  static BoundQuery bind(Utility.Copy copy, Scope scope) {
    Expr condition = requireNonNull(copy.where()).node();
    Trees.forEach(condition, CopyCondition::requireNoParameter);
    RelationLookup.Found found = RelationLookup.find(requireNonNull(copy.table()).names, 0, scope);
    TableDescriptor table = (TableDescriptor) requireNonNull(found.relation());
    Rows row = row(table, scope);
    RangeEntry.Stored relation =
        new RangeEntry.Stored(table.id(), found.schema(), table, scope.access());
    Scope inside =
        scope
            .in(Clause.COPY_WHERE)
            .seeing(
                Namespace.of(TableEntries.of(table.name(), null, row.columns(), relation, scope)));
    RexNode value = new ExpressionBinder(inside).condition(condition, "WHERE");
    for (Access access : scope.binding().accesses()) {
      if (access instanceof Access.OnRelation read && read.relationId() == table.id()) {
        table.findColumn(read.columnId()).ifPresent(CopyCondition::requireNotGenerated);
      }
    }
    return new BoundQuery(
        row.project(List.of(value), List.of("loaded")),
        List.of(new Heading("loaded", SqlType.BOOLEAN, null)));
  }

  private static Rows row(TableDescriptor table, Scope scope) {
    Binding binding = scope.binding();
    List<RexNode> values = new ArrayList<>();
    List<Column> columns = new ArrayList<>();
    int parameters = 0;
    for (ColumnDescriptor column : table.publicColumns()) {
      RexNode value =
          column.hidden() || column.isGenerated()
              ? binding.nullOf(column.type())
              : TableExpressions.assigned(
                  new ExpressionBinder(scope).bind(new Expr.Parameter(parameters++, 0)),
                  column,
                  binding);
      values.add(value);
      columns.add(scope.column(column.name(), value.getType()));
    }
    return Rows.one(scope).compute(values, columns);
  }

  private static void requireNoParameter(Node node) {
    if (node instanceof Expr.Parameter(int index, int position)) {
      throw Errors.at(
          position, SqlState.UNDEFINED_PARAMETER, "there is no parameter $" + (index + 1));
    }
  }

  private static void requireNotGenerated(ColumnDescriptor column) {
    if (column.isGenerated()) {
      throw new SqlException(
              SqlState.INVALID_COLUMN_REFERENCE,
              "generated columns are not supported in COPY FROM WHERE conditions")
          .withDetail("Column \"" + column.name() + "\" is a generated column.");
    }
  }
}
