package io.massifdb.sqlfrontend.tree;

import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.expression.call.Extension;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP of extensions and of text search configurations and dictionaries.
public sealed interface ExtensionChange {

  /// The command tag.
  default String tag() {
    return switch (this) {
      case Create _ -> "CREATE EXTENSION";
      case Update _, Move _ -> "ALTER EXTENSION";
      case Drop _ -> "DROP EXTENSION";
      case CreateConfiguration _ -> "CREATE TEXT SEARCH CONFIGURATION";
      case CreateDictionary _ -> "CREATE TEXT SEARCH DICTIONARY";
      case AlterSearchObject it -> "ALTER TEXT SEARCH " + it.kind();
      case DropSearchObjects it -> "DROP TEXT SEARCH " + it.kind();
    };
  }

  record Create(
      Extension extension,
      boolean ifNotExists,
      @Nullable String schema,
      @Nullable String version,
      boolean cascade)
      implements ExtensionChange {}

  record Update(String name, @Nullable String version) implements ExtensionChange {}

  record Move(String name, String schema) implements ExtensionChange {}

  record Drop(List<String> names, boolean ifExists, boolean cascade) implements ExtensionChange {}

  /// @param source null for one that begins without mappings
  record CreateConfiguration(SqlIdentifier name, @Nullable SqlIdentifier source)
      implements ExtensionChange {}

  record CreateDictionary(SqlIdentifier name, SqlIdentifier template, Map<String, String> options)
      implements ExtensionChange {}

  record AlterSearchObject(SearchObject.Kind kind, SqlIdentifier name, Action action)
      implements ExtensionChange {}

  record DropSearchObjects(
      SearchObject.Kind kind, List<SqlIdentifier> names, boolean ifExists, boolean cascade)
      implements ExtensionChange {}

  sealed interface Action {}

  sealed interface MappingChange extends Action {
    List<String> tokens();
  }

  /// @param adds whether the tokens must have no mapping yet
  record SetMapping(List<String> tokens, List<SqlIdentifier> dictionaries, boolean adds)
      implements MappingChange {}

  /// @param tokens empty for all
  record ReplaceDictionary(List<String> tokens, SqlIdentifier old, SqlIdentifier next)
      implements MappingChange {}

  record DropMapping(List<String> tokens, boolean ifExists) implements MappingChange {}

  /// @param options one without a value is removed
  record SetOptions(Map<String, @Nullable String> options) implements Action {}

  record Rename(String name) implements Action {}

  record SetSchema(String schema) implements Action {}

  record SetOwner(SqlIdentifier owner) implements Action {}
}
