package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides which roles see an object in `information_schema`. The standard shows a role only what
/// it owns or has a privilege on, and the views differ in which privileges count. Each test takes
/// the reading session.
final class Audience {
  private static final List<String> WRITES_OF_COLUMNS = List.of("insert", "update", "references");
  private static final List<String> WRITES_OF_TABLES = List.of("delete", "truncate", "trigger");

  private Audience() {}

  static Predicate<DatabaseView> owners(Relation object) {
    return session -> rights(session).ownsRelation(object);
  }

  /// The roles with any privilege on the table or on a column of it; everybody for a system table.
  static Predicate<DatabaseView> users(@Nullable TableDescriptor table) {
    return table == null
        ? _ -> true
        : writers(table)
            .or(session ->
                isNear(table, session) && rights(session).mayOnAnyColumn("select", table));
  }

  /// The roles with a privilege other than SELECT.
  static Predicate<DatabaseView> writers(TableDescriptor table) {
    return session -> {
      Rights rights = rights(session);
      return isNear(table, session)
          && (rights.ownsRelation(table)
              || Each.any(WRITES_OF_TABLES, it -> rights.may(it, table))
              || Each.any(WRITES_OF_COLUMNS, it -> rights.mayOnAnyColumn(it, table)));
    };
  }

  static Predicate<DatabaseView> users(TableDescriptor table, int columnId) {
    return writers(table, columnId)
        .or(session ->
            isNear(table, session) && rights(session).mayOnColumn("select", table, columnId));
  }

  static Predicate<DatabaseView> writers(TableDescriptor table, int columnId) {
    return session -> {
      Rights rights = rights(session);
      return isNear(table, session)
          && (rights.ownsRelation(table)
              || Each.any(WRITES_OF_COLUMNS, it -> rights.mayOnColumn(it, table, columnId)));
    };
  }

  static Predicate<DatabaseView> usersOfColumn(
      RelationView relation, RelationView.Attribute attribute) {
    TableDescriptor table = relation.table();
    return table == null
        ? _ -> true
        : users(table, table.column(attribute.name()).orElseThrow().id());
  }

  static Predicate<DatabaseView> usersOfSequence(SequenceDescriptor sequence) {
    return session ->
        isNear(sequence, session)
            && (rights(session).ownsRelation(sequence)
                || Each.any(
                    List.of("select", "update", "usage"), it -> rights(session).may(it, sequence)));
  }

  static Predicate<DatabaseView> usersOfType(TypeDescriptor type) {
    return owners(type).or(session -> rights(session).mayUse(type));
  }

  static Predicate<DatabaseView> usersOfRoutine(RoutineDescriptor routine) {
    return owners(routine).or(session -> rights(session).may("execute", routine));
  }

  static Predicate<DatabaseView> usersOfSchema(long oid) {
    return session -> {
      Rights rights = rights(session);
      return session
          .catalog()
          .schema(oid)
          .map(it ->
              rights.owns(rights.owner(it)) || rights.may("usage", it) || rights.may("create", it))
          .orElse(true);
    };
  }

  /// False for a temporary object of another session.
  private static boolean isNear(Relation object, DatabaseView session) {
    return !session.isOtherTemporary(session.schemaName(object.schemaId()));
  }

  private static Rights rights(DatabaseView session) {
    return session.context().rights();
  }
}
