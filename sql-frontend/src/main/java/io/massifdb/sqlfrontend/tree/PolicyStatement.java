package io.massifdb.sqlfrontend.tree;

import io.massifdb.catalog.descriptor.Policy;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP POLICY.
public sealed interface PolicyStatement {
  String name();

  SqlIdentifier table();

  /// The command tag.
  default String tag() {
    return (this instanceof Create ? "CREATE" : this instanceof Drop ? "DROP" : "ALTER")
        + " POLICY";
  }

  /// TO, USING and WITH CHECK; what was not written is empty or null.
  record Clauses(List<SqlIdentifier> roles, @Nullable String usingSql, @Nullable String checkSql) {}

  record Create(
      String name, SqlIdentifier table, boolean permissive, Policy.Command command, Clauses clauses)
      implements PolicyStatement {}

  record Alter(String name, SqlIdentifier table, Clauses clauses) implements PolicyStatement {}

  record Rename(String name, SqlIdentifier table, String newName) implements PolicyStatement {}

  record Drop(String name, SqlIdentifier table, boolean ifExists) implements PolicyStatement {}
}
