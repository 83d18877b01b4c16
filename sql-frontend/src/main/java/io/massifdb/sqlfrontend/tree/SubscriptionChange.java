package io.massifdb.sqlfrontend.tree;

import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER, DROP and COMMENT ON SUBSCRIPTION. Subscriptions lie outside the catalog, so these
/// are commands and not [Ddl].
public sealed interface SubscriptionChange {
  String name();

  /// The command tag.
  default String tag() {
    return this instanceof Comment
        ? "COMMENT"
        : (this instanceof Create ? "CREATE" : this instanceof Drop ? "DROP" : "ALTER")
            + " SUBSCRIPTION";
  }

  /// A connection string. It may hold a password, so it does not print itself.
  record Connection(String text) {
    @Override
    public String toString() {
      return "Connection";
    }
  }

  /// How ALTER SUBSCRIPTION changes the list of publications.
  enum Edit {
    SET,
    ADD,
    DROP
  }

  record Create(
      String name, Connection connection, List<String> publications, Map<String, String> options)
      implements SubscriptionChange {}

  record SetConnection(String name, Connection connection) implements SubscriptionChange {}

  record EditPublications(
      String name, Edit edit, List<String> publications, Map<String, String> options)
      implements SubscriptionChange {}

  record Refresh(String name, Map<String, String> options) implements SubscriptionChange {}

  record SetEnabled(String name, boolean enabled) implements SubscriptionChange {}

  record SetOptions(String name, Map<String, String> options) implements SubscriptionChange {}

  record Skip(String name, Map<String, String> options) implements SubscriptionChange {}

  record SetOwner(String name, SqlIdentifier owner) implements SubscriptionChange {}

  record Rename(String name, String newName) implements SubscriptionChange {}

  record Comment(String name, @Nullable String text) implements SubscriptionChange {}

  record Drop(String name, boolean ifExists) implements SubscriptionChange {}
}
