package io.massifdb.ddl.type;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;

/// A domain or composite type from before format 16 holds a copy of a table's row type, which
/// neither names the table nor follows its changes. This class refuses a change of the table after
/// which a field of such a copy would mean another column, or round its values.
///
/// A copy is recognized by its fields. If another table has exactly those fields, the copy may be
/// that table's, and only the binder's check of each assignment protects it.
final class UnnamedRowTypes {
  private UnnamedRowTypes() {}

  static void requireStillRight(
      TableDescriptor before, TableDescriptor after, CatalogSnapshot catalog) {
    RowType old = CatalogTypes.rowType(before);
    List<ColumnDescriptor> now = after.visibleColumns();
    if (old.fields().equals(CatalogTypes.rowType(after).fields())) {
      return;
    }
    for (TypeDescriptor type : catalog.types(after.databaseId())) {
      for (RowType copy : copiesIn(type)) {
        if (isCopyOf(copy, old)
            && misleads(copy, before.visibleColumns(), now)
            && !hasOtherSource(copy, after, catalog)) {
          throw inUse(before, type);
        }
      }
    }
  }

  static SqlException inUse(TableDescriptor table, TypeDescriptor type) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "cannot alter table \"%s\" because type %s uses its row type"
            .formatted(table.name(), type.name()),
        null,
        "Drop the type first, and create it again afterwards.");
  }

  private static List<RowType> copiesIn(TypeDescriptor holder) {
    SqlType type = holder.type();
    List<RowType> copies = new ArrayList<>();
    for (SqlType part : type.user() instanceof RowType row ? row.types() : List.of(type.base())) {
      if ((part.isArray() ? part.elementType() : part).user() instanceof RowType row
          && !row.isNamed()) {
        copies.add(row);
      }
    }
    return copies;
  }

  /// The table may have gained columns since the copy was made, and renamed up to half of the
  /// copied ones.
  private static boolean isCopyOf(RowType copy, RowType table) {
    int width = copy.fields().size();
    return width <= table.fields().size()
        && table.types().subList(0, width).equals(copy.types())
        && 2 * Each.filter(copy.fields(), table.fields()::contains).size() >= width;
  }

  private static boolean misleads(
      RowType copy, List<ColumnDescriptor> old, List<ColumnDescriptor> now) {
    if (now.size() < copy.fields().size()) {
      return true;
    }
    for (int i = 0; i < copy.fields().size(); i++) {
      ColumnDescriptor was = old.get(i);
      ColumnDescriptor column = now.get(i);
      int namesake = copy.indexOf(column.name());
      boolean takesName = !column.name().equals(was.name()) && namesake >= 0 && namesake != i;
      if (takesName
          || column.id() != was.id()
          || column.type().catalogOid() != was.type().catalogOid()
          || column.type().typmod() != was.type().typmod()) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasOtherSource(
      RowType copy, TableDescriptor table, CatalogSnapshot catalog) {
    return Each.any(
        catalog.tables(table.databaseId()),
        it -> it.id() != table.id() && CatalogTypes.rowType(it).fields().equals(copy.fields()));
  }
}
