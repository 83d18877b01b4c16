package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlfrontend.algebra.InputRow;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.expression.TableEntries;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.scope.AccessLog;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rex.RexNode;

/// Binds the WHEN of a trigger over a row that the executor supplies: the old one, then the new.
public final class TriggerCondition {
  private TriggerCondition() {}

  /// @param sql as [Trigger#conditionQuery] makes it
  public static BoundStatement.RowExpressions bind(TableDescriptor table, String sql, Scope outer) {
    QueryBody.Select select =
        (QueryBody.Select) ((Statement.Query) SqlParser.parseOne(sql).statement()).node().body();
    Scope scope = Scope.root(outer.binding(), AccessLog.NONE);
    RelOptCluster cluster = scope.binding().cluster();
    RangeEntry.Stored relation = new RangeEntry.Stored(table.id(), "", table, AccessLog.NONE);
    List<List<Column>> rows = new ArrayList<>();
    Namespace names = Namespace.EMPTY;
    for (FromItem from : select.from()) {
      FromItem.Table item = (FromItem.Table) from;
      rows.add(scope.rows(new InputRow(cluster, Scans.rowType(cluster, table))).columns());
      String name = Objects.requireNonNull(item.alias()).name();
      names =
          names.plus(
              Namespace.of(
                  TableEntries.of(name, item, rows.getLast(), relation, scope).namedBy(item)));
    }
    RexNode condition =
        new ExpressionBinder(scope.seeing(names).in(Clause.TRIGGER_WHEN))
            .condition(Objects.requireNonNull(select.where()), "WHEN");
    Rows both = Returning.input(rows.getFirst(), rows.getLast(), scope);
    return TableExpressions.of(both, List.of(condition));
  }
}
