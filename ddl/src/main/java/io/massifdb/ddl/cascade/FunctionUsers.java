package io.massifdb.ddl.cascade;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.UserCasts;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The event triggers and casts that call a function. They are parts of the database's descriptor
/// and have no definitions, so the catalog's index of dependents lacks them.
final class FunctionUsers {
  private FunctionUsers() {}

  /// Names the users as dependency messages do.
  static List<String> of(Relation function, CatalogSnapshot catalog) {
    List<String> users = new ArrayList<>();
    DatabaseDescriptor database = databaseOf(function, catalog);
    if (database != null) {
      database.eventTriggers().stream()
          .filter(it -> it.functionId() == function.id())
          .forEach(it -> users.add("event trigger " + it.name()));
      database.casts().casts().stream()
          .filter(it -> it.functionId() == function.id())
          .forEach(_ -> users.add(cast((RoutineDescriptor) function)));
    }
    return users;
  }

  /// The function of a cast takes the source type and returns the target type.
  private static String cast(RoutineDescriptor function) {
    return "cast from %s to %s"
        .formatted(function.inputTypes().getFirst().displayName(), function.result().displayName());
  }

  static CatalogSnapshot without(Relation function, CatalogSnapshot catalog) {
    DatabaseDescriptor database = databaseOf(function, catalog);
    if (database == null || of(function, catalog).isEmpty()) {
      return catalog;
    }
    return catalog.with(
        database
            .withEventTriggers(
                Each.filter(database.eventTriggers(), it -> it.functionId() != function.id()))
            .withCasts(
                new UserCasts(
                    Each.filter(
                        database.casts().casts(), it -> it.functionId() != function.id()))));
  }

  /// Null unless the relation is a routine.
  private static @Nullable DatabaseDescriptor databaseOf(
      Relation relation, CatalogSnapshot catalog) {
    return relation instanceof RoutineDescriptor
        ? catalog.database(relation.databaseId()).orElse(null)
        : null;
  }
}
