package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.extension.Extension;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// What CREATE, ALTER and DROP say of extensions and of text search configurations.
public sealed interface ExtensionChange {

  /// The command tag.
  default String tag() {
    return switch (this) {
      case Create _ -> "CREATE EXTENSION";
      case Update _, Move _ -> "ALTER EXTENSION";
      case Drop _ -> "DROP EXTENSION";
      case CreateConfiguration _ -> "CREATE TEXT SEARCH CONFIGURATION";
      case AlterConfiguration _ -> "ALTER TEXT SEARCH CONFIGURATION";
      case DropConfigurations _ -> "DROP TEXT SEARCH CONFIGURATION";
    };
  }

  record Create(
      Extension extension, boolean ifNotExists, @Nullable String schema, @Nullable String version)
      implements ExtensionChange {}

  record Update(String name, @Nullable String version) implements ExtensionChange {}

  record Move(String name, String schema) implements ExtensionChange {}

  record Drop(List<String> names, boolean ifExists, boolean cascade) implements ExtensionChange {}

  /// @param source null for one that begins without mappings
  record CreateConfiguration(SqlIdentifier name, @Nullable SqlIdentifier source)
      implements ExtensionChange {}

  record AlterConfiguration(SqlIdentifier name, Action action) implements ExtensionChange {}

  record DropConfigurations(List<SqlIdentifier> names, boolean ifExists, boolean cascade)
      implements ExtensionChange {}

  /// What ALTER TEXT SEARCH CONFIGURATION does.
  sealed interface Action {}

  /// @param adds whether the tokens must have no mapping yet
  record SetMapping(List<String> tokens, List<SqlIdentifier> dictionaries, boolean adds)
      implements Action {}

  /// @param tokens empty for all
  record ReplaceDictionary(List<String> tokens, SqlIdentifier old, SqlIdentifier next)
      implements Action {}

  record DropMapping(List<String> tokens, boolean ifExists) implements Action {}

  record Rename(String name) implements Action {}

  record SetSchema(String schema) implements Action {}

  record SetOwner(SqlIdentifier owner) implements Action {}
}
