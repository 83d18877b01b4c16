package io.massifdb.ddl.event;

import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemContext;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// One DDL statement, or one element of CREATE SCHEMA, with the catalogs before and after it.
///
/// @param tag the command tag that event triggers see
public record DdlStep(Ddl statement, String tag, SystemContext before, SystemContext after) {
  /// The objects of one descriptor that the statement has created, changed or dropped.
  record Change(List<CatalogObject> before, List<CatalogObject> after) {}

  /// The rows of `pg_event_trigger_ddl_commands()`.
  public List<RecordValue> commands() {
    return new DdlCommands(this).rows();
  }

  public boolean dropsObjects() {
    return !new DroppedObjects(this).isEmpty();
  }

  /// The rows of `pg_event_trigger_dropped_objects()`.
  public List<RecordValue> dropped() {
    return new DroppedObjects(this).rows();
  }

  /// In the order of the descriptors' ids.
  List<Change> changes() {
    DatabaseView then = new DatabaseView(before);
    DatabaseView now = new DatabaseView(after);
    return after.catalog().changesSince(before.catalog()).stream()
        .sorted(Comparator.comparingLong(DescriptorChange::id))
        .map(it -> new Change(objects(it.before(), then), objects(it.after(), now)))
        .toList();
  }

  private static List<CatalogObject> objects(@Nullable Descriptor holder, DatabaseView view) {
    return holder == null ? List.of() : CatalogObject.of(holder, view);
  }

  /// Whether the object is of the kind that the command tag names.
  boolean isAbout(CatalogObject object) {
    String kind = tag.substring(tag.indexOf(' ') + 1).toLowerCase(Locale.ROOT);
    return switch (kind) {
      case "domain", "type" -> object.isWhole() && object.holder() instanceof TypeDescriptor;
      case "function", "routine" -> object.holder() instanceof RoutineDescriptor;
      case "table as", "into" -> object.type().equals("table");
      case "statistics" -> object.type().equals("statistics object");
      default -> object.type().equals(kind);
    };
  }
}
