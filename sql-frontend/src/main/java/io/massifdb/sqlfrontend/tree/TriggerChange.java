package io.massifdb.sqlfrontend.tree;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.Trigger;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

public sealed interface TriggerChange {
  String name();

  SqlIdentifier table();

  /// The command tag.
  default String tag() {
    return switch (this) {
      case Create _ -> "CREATE TRIGGER";
      case Rename _ -> "ALTER TRIGGER";
      case Drop _ -> "DROP TRIGGER";
    };
  }

  /// @param columns of UPDATE OF
  /// @param timing null unless it is a constraint trigger
  /// @param referenced the FROM of a constraint trigger
  record Create(
      String name,
      SqlIdentifier table,
      boolean orReplace,
      Trigger.Time time,
      Set<Trigger.Event> events,
      List<SqlIdentifier> columns,
      boolean forEachRow,
      List<Transition> transitions,
      ForeignKey.@Nullable Timing timing,
      @Nullable SqlIdentifier referenced,
      Statement.@Nullable Expression condition,
      SqlIdentifier function,
      List<String> arguments)
      implements TriggerChange {}

  /// OLD TABLE or NEW TABLE of REFERENCING.
  record Transition(boolean isNew, String name) {}

  record Rename(String name, SqlIdentifier table, String newName) implements TriggerChange {}

  record Drop(String name, SqlIdentifier table, boolean ifExists) implements TriggerChange {}
}
