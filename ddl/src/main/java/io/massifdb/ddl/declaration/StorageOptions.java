package io.massifdb.ddl.declaration;

import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.StorageParameter;
import java.util.LinkedHashMap;
import java.util.Map;

/// Checks the options in a WITH or SET list as PostgreSQL does.
final class StorageOptions {
  /// The holder of the options of a partitioned table, which may have only MassifDB's own.
  static final String PARTITIONED = "partitioned";

  private StorageOptions() {}

  /// Returns the options that the catalog shows as they were written.
  ///
  /// @param holder [#PARTITIONED], or as for [StorageParameter#check]
  static Map<String, String> checked(String holder, Map<String, String> options) {
    boolean ofTable = holder.equals(StorageParameter.TABLE) || holder.equals(PARTITIONED);
    Map<String, String> shown = new LinkedHashMap<>();
    options.forEach((name, value) -> {
      if (ofTable && name.equals("oids")) {
        if (StorageParameter.truth(name, value)) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "tables declared WITH OIDS are not supported");
        }
      } else if (ofTable && name.startsWith(StorageParameter.TOAST_PREFIX)) {
        // PostgreSQL shows these with a relation that MassifDB does not have.
        StorageParameter.check(StorageParameter.TABLE, name, value);
      } else if (!(ofTable && StorageParameter.isOwn(name))) {
        if (holder.equals(PARTITIONED)) {
          throw new SqlException(
                  SqlState.WRONG_OBJECT_TYPE,
                  "cannot specify storage parameters for a partitioned table")
              .withDetail("MassifDB has no parameter \"" + name + "\" of its own.")
              .withHint("Specify storage parameters for its leaf partitions instead.");
        }
        StorageParameter.check(holder, name, value);
        shown.put(name, value);
      }
    });
    return shown;
  }

  /// Applies SET or RESET.
  static OptionList changed(
      OptionList old, String holder, Map<String, String> options, boolean reset) {
    return reset ? old.without(options.keySet()) : old.with(checked(holder, options));
  }
}
