package io.massifdb.sqlfrontend.tree;

import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP PUBLICATION.
public sealed interface PublicationChange {
  /// The command tag.
  default String tag() {
    return (this instanceof Create ? "CREATE" : this instanceof Drop ? "DROP" : "ALTER")
        + " PUBLICATION";
  }

  /// @param columns empty without a column list
  record Table(
      SqlIdentifier name, List<SqlIdentifier> columns, Statement.@Nullable Expression filter) {}

  /// @param schemas the empty name stands for CURRENT_SCHEMA
  record Members(List<Table> tables, List<String> schemas) {
    public static final Members NONE = new Members(List.of(), List.of());
  }

  record Create(String name, boolean allTables, Members members, Map<String, String> options)
      implements PublicationChange {}

  record AddMembers(String name, Members members) implements PublicationChange {}

  record SetMembers(String name, Members members) implements PublicationChange {}

  record DropMembers(String name, Members members) implements PublicationChange {}

  record SetOptions(String name, Map<String, String> options) implements PublicationChange {}

  record SetOwner(String name, SqlIdentifier owner) implements PublicationChange {}

  record Rename(String name, String newName) implements PublicationChange {}

  record Drop(List<String> names, boolean ifExists) implements PublicationChange {}
}
