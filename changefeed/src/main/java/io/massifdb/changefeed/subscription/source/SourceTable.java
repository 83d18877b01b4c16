package io.massifdb.changefeed.subscription.source;

import io.massifdb.ddl.Names;
import io.massifdb.expression.collect.Each;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A table that the publisher sends.
///
/// @param columns the published ones
/// @param generated whether one of them is a generated column
/// @param filter the condition on its rows; null if all are published
public record SourceTable(
    String schema,
    String name,
    boolean partitioned,
    List<String> columns,
    boolean generated,
    @Nullable String filter) {

  /// Returns the statement that reads the published rows and columns.
  public String copyStatement() {
    String table = Names.quoted(schema) + "." + Names.quoted(name);
    String list = String.join(", ", Each.map(columns, Names::quoted));
    if (filter == null && !partitioned && !generated && !columns.isEmpty()) {
      return "COPY " + table + " (" + list + ") TO STDOUT";
    }
    // A table that others inherit from is published without their rows.
    return "COPY (SELECT %s FROM %s%s%s) TO STDOUT"
        .formatted(
            list, partitioned ? "" : "ONLY ", table, filter == null ? "" : " WHERE " + filter);
  }
}
