package io.massifdb.sqlfrontend.system.function;

import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import org.jspecify.annotations.Nullable;

/// What `pg_index_has_property` and its kin say; null for a property that there is not. All indexes
/// are ordered ones.

final class IndexProperties {
  private IndexProperties() {}

  static @Nullable Boolean ofMethod(String property) {
    return switch (property) {
      case "can_order", "can_unique", "can_multi_col", "can_include" -> true;
      case "can_exclude" -> false;
      default -> null;
    };
  }

  static @Nullable Boolean ofIndex(String property) {
    return switch (property) {
      case "index_scan", "backward_scan" -> true;
      case "clusterable", "bitmap_scan" -> false;
      default -> null;
    };
  }

  /// @param number from 1
  static @Nullable Boolean ofColumn(IndexDescriptor index, long number, String property) {
    if (number < 1 || number > index.columns().size()) {
      return null;
    }
    IndexColumn column = index.columns().get((int) number - 1);
    return switch (property) {
      case "asc" -> !column.descending();
      case "desc" -> column.descending();
      case "nulls_first" -> column.nullsFirst();
      case "nulls_last" -> !column.nullsFirst();
      case "orderable", "returnable", "search_array", "search_nulls" -> true;
      case "distance_orderable" -> false;
      default -> null;
    };
  }
}
