package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.pgcatalog.PgCollation;
import io.massifdb.systemcatalog.routine.RoutineRows;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The views of `information_schema` about privileges on users' objects. Each kind of object has
/// two: the grants that involve the reader's roles or PUBLIC, and only those that involve its
/// roles.
public final class InformationPrivileges {
  private static final List<String> OF_TABLES =
      List.of("insert", "select", "update", "delete", "truncate", "references", "trigger");
  private static final List<String> OF_COLUMNS =
      List.of("insert", "select", "update", "references");
  private static final List<String> USAGE = List.of("usage");

  /// @param grantee null for PUBLIC
  private record Grant(Owner grantor, @Nullable Owner grantee, String privilege) {}

  private final RowSet rows;
  private final DatabaseView database;
  private final Rights rights;
  private final boolean rolesOnly;

  private InformationPrivileges(RowSet rows, DatabaseView database, boolean rolesOnly) {
    this.rows = rows;
    this.database = database;
    this.rights = database.context().rights();
    this.rolesOnly = rolesOnly;
  }

  public static List<SystemTable> tables() {
    return Stream.of(
            views("table", InformationPrivileges::ofTables),
            views("column", InformationPrivileges::ofColumns),
            views("routine", InformationPrivileges::ofRoutines),
            views("udt", InformationPrivileges::ofCompositeTypes),
            views("usage", InformationPrivileges::ofUsage))
        .flatMap(List::stream)
        .toList();
  }

  private static List<SystemTable> views(String kind, Consumer<InformationPrivileges> filler) {
    return List.of(
        new StandardView(
            kind + "_privileges",
            (rows, database) -> filler.accept(new InformationPrivileges(rows, database, false))),
        new StandardView(
            "role_" + kind + "_grants",
            (rows, database) -> filler.accept(new InformationPrivileges(rows, database, true))));
  }

  private void ofTables() {
    for (TableDescriptor table : StandardView.standardTables(database.tables())) {
      add(
          table.owner(),
          OF_TABLES,
          table.properties().privileges(),
          0,
          (row, privilege) ->
              StandardView.name(row, "table", table, database)
                  .set("with_hierarchy", StandardView.yesOrNo(privilege.equals("select"))));
    }
  }

  private void ofColumns() {
    for (TableDescriptor table : StandardView.standardTables(database.tables())) {
      for (ColumnDescriptor column : table.visibleColumns()) {
        add(
            table.owner(),
            OF_COLUMNS,
            table.properties().privileges(),
            column.id(),
            (row, _) ->
                StandardView.name(row, "table", table, database).set("column_name", column.name()));
      }
    }
  }

  private void ofRoutines() {
    for (RoutineDescriptor routine : RoutineRows.all(database)) {
      add(
          routine.owner(),
          List.of("execute"),
          routine.privileges(),
          0,
          (row, _) ->
              StandardView.name(
                  StandardView.specific(row, routine, database), "routine", routine, database));
    }
  }

  private void ofCompositeTypes() {
    List<TypeDescriptor> types =
        new ArrayList<>(Each.filter(database.types(), SearchOrder::isRelation));
    database.tables().forEach(table -> types.add(DatabaseView.rowType(table)));
    for (TypeDescriptor type : types) {
      add(
          type.owner(),
          USAGE,
          type.privileges(),
          0,
          (row, _) ->
              StandardView.name(row, "udt", type, database).set("privilege_type", "TYPE USAGE"));
    }
  }

  private void ofUsage() {
    for (TypeDescriptor domain : Each.filter(database.types(), TypeDescriptor::isDomain)) {
      addUsage(domain, "DOMAIN", domain.privileges());
    }
    // PostgreSQL lists a sequence only once its privileges have been changed.
    for (SequenceDescriptor sequence :
        Each.filter(database.sequences(), it -> !it.privileges().isEmpty())) {
      addUsage(sequence, "SEQUENCE", sequence.privileges());
    }
    Map<Long, Owner> owners = new HashMap<>();
    database
        .collations()
        .all()
        .forEach(it -> owners.put(it.defined().id(), it.owner(database.catalog())));
    // Every role may use every collation.
    for (PgCollation.Named collation : PgCollation.names(database)) {
      Owner owner = owners.getOrDefault(collation.oid(), Owner.ofRole(DatabaseView.BOOTSTRAP_ROLE));
      Grant grant = new Grant(owner, null, "usage");
      if (isShown(grant)) {
        StandardView.name(
                row(grant, false),
                "object",
                database.schemaName(collation.schema()),
                collation.name(),
                database)
            .set("object_type", "COLLATION");
      }
    }
  }

  private void addUsage(Relation object, String kind, List<Privilege> held) {
    add(
        object.owner(),
        USAGE,
        held,
        0,
        (row, _) -> StandardView.name(row, "object", object, database).set("object_type", kind));
  }

  /// Adds a row for each of the named privileges that the owner has kept or that was granted.
  ///
  /// @param columnId the column whose grants count beside those on the whole object, or 0
  /// @param naming sets the columns that name the object, given the privilege
  private void add(
      Owner given,
      List<String> names,
      List<Privilege> held,
      int columnId,
      BiConsumer<RowSet.Row, String> naming) {
    Owner owner = given.byId(database.catalog());
    Map<Grant, Boolean> grants = new LinkedHashMap<>();
    for (String name : Each.filter(names, it -> Privilege.ownerHas(it, held))) {
      grants.put(new Grant(owner, owner, name), true);
    }
    for (Privilege it : Privilege.grants(held)) {
      if (names.contains(it.name()) && (it.columnId() == 0 || it.columnId() == columnId)) {
        Owner grantor = it.grantorId() == 0 ? owner : Owner.ofRole(it.grantorId());
        Owner grantee = it.roleId() == Privilege.PUBLIC ? null : Owner.ofRole(it.roleId());
        boolean grantable =
            it.grantable()
                || (grantee != null && rights.ofRole(database.roleName(grantee)).owns(owner));
        grants.merge(new Grant(grantor, grantee, it.name()), grantable, Boolean::logicalOr);
      }
    }
    grants.forEach((grant, grantable) -> {
      if (isShown(grant)) {
        naming.accept(row(grant, grantable), grant.privilege());
      }
    });
  }

  private boolean isShown(Grant grant) {
    Owner grantee = grant.grantee();
    return rights.owns(grant.grantor()) || (grantee == null ? !rolesOnly : rights.owns(grantee));
  }

  private RowSet.Row row(Grant grant, boolean grantable) {
    Owner grantee = grant.grantee();
    return rows.add()
        .set("grantor", database.roleName(grant.grantor()))
        .set("grantee", grantee == null ? "PUBLIC" : database.roleName(grantee))
        .set("privilege_type", grant.privilege().toUpperCase(Locale.ROOT))
        .set("is_grantable", StandardView.yesOrNo(grantable));
  }
}
