package io.massifdb.sqlfrontend.tree;

import io.massifdb.catalog.descriptor.Trigger;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// CREATE, ALTER and DROP EVENT TRIGGER.
public sealed interface EventTriggerChange {
  /// The command tag.
  default String tag() {
    return (this instanceof Create ? "CREATE" : this instanceof Drop ? "DROP" : "ALTER")
        + " EVENT TRIGGER";
  }

  record Create(String name, String event, List<Filter> filters, SqlIdentifier function)
      implements EventTriggerChange {}

  /// One condition of WHEN: `variable IN (values)`.
  record Filter(String variable, List<String> values) {}

  record SetMode(String name, Trigger.Mode mode) implements EventTriggerChange {}

  record SetOwner(String name, SqlIdentifier owner) implements EventTriggerChange {}

  record Rename(String name, String newName) implements EventTriggerChange {}

  record Drop(List<String> names, boolean ifExists) implements EventTriggerChange {}
}
