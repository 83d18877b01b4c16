package io.massifdb.ddl.declaration;

import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.StorageParameter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Collects the declarations of one statement that PostgreSQL would refuse.
public final class Warnings {

  private final List<SchemaChange.Effect> notices = new ArrayList<>();

  public void add(String message) {
    notices.add(
        new SchemaChange.Notice(
            SqlState.WARNING.code(), message, Ignored.INVALID_DECLARATION.reason()));
  }

  /// Adds the warnings to a change.
  public SchemaChange on(SchemaChange change) {
    return change.then(new SchemaChange(change.catalog(), notices));
  }

  /// Returns the options that are valid and that the catalog can show.
  ///
  /// @param holder as for [StorageParameter#check]
  public Map<String, String> valid(String holder, Map<String, String> options) {
    Map<String, String> valid = new LinkedHashMap<>();
    options.forEach((name, value) -> {
      // The parser has reported an unknown storage parameter.
      if (StorageParameter.isKnown(name) || holder.equals(StorageParameter.COLUMN)) {
        try {
          StorageParameter.check(holder, name, value);
          valid.put(name, value);
        } catch (SqlException e) {
          add(String.valueOf(e.getMessage()));
        }
      }
    });
    // PostgreSQL shows these with a relation that MassifDB does not have.
    valid.keySet().removeIf(it -> it.startsWith(StorageParameter.TOAST_PREFIX));
    return valid;
  }

  /// Applies SET or RESET.
  OptionList changed(OptionList old, String holder, Map<String, String> options, boolean reset) {
    return reset ? old.without(options.keySet()) : old.with(valid(holder, options));
  }
}
