package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.expression.SystemColumns;
import io.massifdb.sqlfrontend.bind.scope.AccessLog;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Target;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// `xmax` in RETURNING, by which programs tell the rows that an upsert inserted from those that it
/// updated. As in PostgreSQL it is 0 unless the row was deleted or replaced by ON CONFLICT; then it
/// is the `xmin` of the rows that the transaction writes.
enum ReturnedXmax {
  NONE,
  ZERO,
  OF_TRANSACTION,
  ZERO_IF_INSERTED;

  private static final String NAME = "xmax";

  /// The written row, with this column if the targets ask for it.
  ///
  /// @param before the row that the written one replaces
  RangeEntry addedTo(
      RangeEntry row, RowVersion before, List<Target> targets, DmlTarget target, Scope scope) {
    TableDescriptor table = target.named();
    if (this == NONE
        || table.isView()
        || table.column(NAME).isPresent()
        || targets.stream()
            .noneMatch(it ->
                Trees.any(
                    it.value(),
                    node ->
                        node instanceof Expr.ColumnRef name
                            && name.parts().getLast().equals(NAME)))) {
      return row;
    }
    RexNode value = value(before, scope);
    List<Attribute> attributes = new ArrayList<>(row.attributes());
    attributes.add(new Attribute(NAME, null, null, false, _ -> value));
    return row.with(attributes);
  }

  private RexNode value(RowVersion before, Scope scope) {
    Binding binding = scope.binding();
    ExpressionBinder constants = new ExpressionBinder(Scope.root(binding, AccessLog.NONE));
    RexNode zero = constants.bind(TableExpressions.parse("'0'::xid")).rex();
    RexNode own = SystemColumns.ownXmax(binding);
    return switch (this) {
      case NONE, ZERO -> zero;
      case OF_TRANSACTION -> own;
      case ZERO_IF_INSERTED -> {
        Column replaced = Objects.requireNonNull(((RowVersion.Found) before).marker());
        yield binding.call(
            TypeFactory.sqlType(zero.getType()),
            SqlStdOperatorTable.CASE,
            List.of(binding.test(SqlStdOperatorTable.IS_NULL, replaced.read()), zero, own));
      }
    };
  }
}
