package io.massifdb.planner.algebra;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexNode;

/// Converts Calcite's types to ours.
public final class RelTypes {
  private RelTypes() {}

  public static SqlType toSqlType(RelDataType type) {
    return TypeFactory.sqlType(type);
  }

  /// Whether `inner = outer` holds for at most one value of `inner`, whatever `outer` is.
  public static boolean equalsOneValue(RexNode inner, RexNode outer) {
    SqlType one = toSqlType(inner.getType());
    return KeyCodec.isSupported(one) && EqualValues.shareEquality(one, toSqlType(outer.getType()));
  }

  public static List<SqlType> types(RelNode node) {
    List<SqlType> types = new ArrayList<>();
    for (RelDataTypeField field : node.getRowType().getFieldList()) {
      types.add(toSqlType(field.getType()));
    }
    return types;
  }

  public static List<OutputColumn> columns(RelNode node) {
    return Each.map(
        node.getRowType().getFieldList(),
        it -> new OutputColumn(it.getName(), toSqlType(it.getType())));
  }
}
