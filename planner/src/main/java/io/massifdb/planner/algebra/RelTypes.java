package io.massifdb.planner.algebra;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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

  /// Whether `inner = outer` holds for at most one value of `inner`, whatever `outer` is. Two
  /// values of numeric may both equal one of float8.
  public static boolean equalsOneValue(RexNode inner, RexNode outer) {
    SqlType one = toSqlType(inner.getType());
    SqlType other = toSqlType(outer.getType());
    List<TypeKind> kinds = List.of(one.kind(), other.kind());
    return (one.sameKind(other) && KeyCodec.isSupported(one))
        || Set.of(TypeKind.INT2, TypeKind.INT4, TypeKind.INT8).containsAll(kinds)
        || (Set.of(TypeKind.TEXT, TypeKind.VARCHAR).containsAll(kinds)
            && Objects.equals(one.collation(), other.collation()));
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
