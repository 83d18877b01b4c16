package io.massifdb.sqlfrontend.bind.expression;

import com.google.common.collect.ImmutableSet;
import io.massifdb.sqlfrontend.tree.SortItem;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/// Directions of sort keys, in Calcite's two forms.
public final class SortKeys {
  private SortKeys() {}

  public static RexFieldCollation of(RexNode key, SortItem item) {
    SqlKind nulls = item.nullsFirst() ? SqlKind.NULLS_FIRST : SqlKind.NULLS_LAST;
    return new RexFieldCollation(
        key,
        item.descending() ? ImmutableSet.of(SqlKind.DESCENDING, nulls) : ImmutableSet.of(nulls));
  }

  public static RelFieldCollation at(int field, RexFieldCollation key) {
    return new RelFieldCollation(field, key.getDirection(), key.getNullDirection());
  }
}
