package io.massifdb.planner.decorrelate;

import io.massifdb.expression.function.FunctionLibrary;
import io.massifdb.expression.function.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.rule.RewriteRule;
import io.massifdb.planner.translate.RelTypes;
import io.massifdb.sqlfrontend.validate.TypeFactory;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/// The rows behind IN are converted to the type in which they are compared. Values that differ may
/// be equal in that type; a join with the different ones would then find a row twice.
public final class ComparedTypeRule extends RewriteRule<RelNode> {
  public ComparedTypeRule() {
    super(RelNode.class, node -> Trees.hasSubQuery(node, query -> converted(query) != null));
  }

  @Override
  protected RelNode rewrite(RelNode node) {
    return node.accept(
        new RexShuttle() {
          @Override
          public RexNode visitSubQuery(RexSubQuery query) {
            List<RexNode> columns = converted(query);
            return columns == null
                ? super.visitSubQuery(query)
                : query.clone(Trees.project(query.rel, columns));
          }
        });
  }

  /// Null if no column needs it.
  private static @Nullable List<RexNode> converted(RexSubQuery query) {
    if (!query.isA(SqlKind.IN)) {
      return null;
    }
    RexBuilder builder = query.rel.getCluster().getRexBuilder();
    List<RexNode> columns = Trees.columns(query.rel);
    boolean changed = false;
    for (int i = 0; i < columns.size(); i++) {
      RexNode column = columns.get(i);
      SqlType own = RelTypes.toSqlType(column.getType());
      SqlType other = RelTypes.toSqlType(query.operands.get(i).getType());
      ResolvedFunction equal = FunctionLibrary.resolve("=", List.of(other, own));
      SqlType compared = equal == null ? own : equal.arguments().get(1);
      if (!compared.sameKind(own)
          && (compared.kind() == TypeKind.FLOAT8 || compared.kind() == TypeKind.CHAR)) {
        RelDataType type =
            ((TypeFactory) builder.getTypeFactory()).type(compared, column.getType().isNullable());
        columns.set(i, builder.makeAbstractCast(type, column, false));
        changed = true;
      }
    }
    return changed ? columns : null;
  }
}
