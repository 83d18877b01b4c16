package io.massifdb.systemcatalog.function;

import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.nearest.VectorClasses;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.database.TableIndex;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Implements `pg_index_has_property` and related functions, which return null for an unknown
/// property.
final class IndexProperties {
  private IndexProperties() {}

  static @Nullable Boolean ofMethod(long method, String property) {
    String name = AccessMethods.name(method);
    if (name == null) {
      return null;
    }
    return switch (property) {
      case "can_order", "can_unique" -> name.equals("btree");
      case "can_multi_col" -> !name.equals("spgist") && !VectorClasses.isMethod(name);
      case "can_include", "can_exclude" ->
          !List.of("gin", "brin", "bloom").contains(name) && !VectorClasses.isMethod(name);
      default -> null;
    };
  }

  static @Nullable Boolean ofIndex(IndexDescriptor index, String property) {
    return switch (property) {
      case "index_scan" -> index.method() == null || index.isForVectors();
      case "backward_scan" -> index.method() == null;
      case "bitmap_scan" -> index.method() != null && !index.isForVectors();
      case "clusterable" -> false;
      default -> null;
    };
  }

  /// @param number from 1
  static @Nullable Boolean ofColumn(IndexDescriptor index, long number, String property) {
    if (number < 1 || number > index.columns().size()) {
      return null;
    }
    if (property.equals("distance_orderable")) {
      return index.isForVectors();
    }
    IndexColumn column = index.columns().get((int) number - 1);
    Boolean ifOrdered =
        switch (property) {
          case "asc" -> !column.descending();
          case "desc" -> column.descending();
          case "nulls_first" -> column.nullsFirst();
          case "nulls_last" -> !column.nullsFirst();
          case "orderable", "returnable", "search_array", "search_nulls" -> true;
          default -> null;
        };
    return ifOrdered == null ? null : ifOrdered && index.method() == null;
  }

  /// `_pg_index_position`: the place, from 1, of a table's column among those of the index; null if
  /// it is not among them. An expression has the number 0.
  static @Nullable Long position(TableIndex index, long number) {
    TableDescriptor table = index.table();
    List<Integer> ids = new ArrayList<>(index.index().columnIds());
    ids.addAll(index.index().storedColumnIds());
    int place =
        Each.map(ids, id -> table.column(id).hidden() ? 0L : (long) table.columnNumber(id))
            .indexOf(number);
    return place < 0 ? null : (Long) (place + 1L);
  }
}
