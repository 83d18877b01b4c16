package io.massifdb.sqlfrontend.bind.expression;

import com.google.common.collect.ImmutableSet;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.tree.SortItem;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/// Directions of sort keys, in Calcite's two forms.
public final class SortKeys {
  private SortKeys() {}

  /// Throws 42883 unless values of the type can be grouped.
  public static void requireEquality(SqlType type) {
    require(type, "equality");
  }

  private static void require(SqlType type, String operator) {
    if (!DataTypes.of((type.isArray() ? type.elementType() : type).kind()).isOrdered()) {
      throw new SqlException(
          SqlState.UNDEFINED_FUNCTION,
          "could not identify an " + operator + " operator for type " + type.displayName());
    }
  }

  public static RexFieldCollation of(RexNode key, SortItem item) {
    require(TypeFactory.sqlType(key.getType()), "ordering");
    SqlKind nulls = item.nullsFirst() ? SqlKind.NULLS_FIRST : SqlKind.NULLS_LAST;
    return new RexFieldCollation(
        key,
        item.descending() ? ImmutableSet.of(SqlKind.DESCENDING, nulls) : ImmutableSet.of(nulls));
  }

  public static RelFieldCollation at(int field, RexFieldCollation key) {
    return new RelFieldCollation(field, key.getDirection(), key.getNullDirection());
  }
}
