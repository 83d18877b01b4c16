package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.BuiltInGrants;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.DefinedDictionary;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.LanguagePrivileges;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.grant.DefaultPrivileges;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.listing.ListedRelations;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import io.massifdb.systemcatalog.state.SystemState;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_shdepend`: the objects of all databases that a role owns, has privileges on or is
/// named in a policy of. As in PostgreSQL, the roles that cannot be dropped have no rows.
public final class PgShdepend extends ListedTable {
  public PgShdepend() {
    super("pg_shdepend");
  }

  @Override
  public void fill(RowSet rows, DatabaseView current) {
    for (DatabaseDescriptor database : current.catalog().databases()) {
      DatabaseView view = new DatabaseView(current.catalog(), database.id());
      new Dependents(rows, view, 0)
          .add("pg_database", database.id(), database.owner(), database.privileges());
      Dependents found = new Dependents(rows, view, database.id());
      fill(found, database, view);
      addBuiltIns(found, database, current.postgresVersion());
    }
    for (SubscriptionStatus it : current.state().subscriptions()) {
      new Dependents(rows, current, 0).add("pg_subscription", it.id(), it.owner(), List.of());
    }
    Dependents here = new Dependents(rows, current, current.id());
    for (SystemState.LargeObject object : current.state().largeObjects()) {
      here.add("pg_largeobject", object.oid(), Owner.named(object.owner()), object.privileges());
    }
  }

  private static void fill(Dependents found, DatabaseDescriptor database, DatabaseView view) {
    CatalogSnapshot catalog = view.catalog();
    catalog
        .schemas(database.id())
        .forEach(it -> found.add("pg_namespace", it.id(), it.owner(), it.privileges()));
    view.tables().forEach(it -> addTable(found, it));
    view.sequences().forEach(it -> found.add("pg_class", it.id(), it.owner(), it.privileges()));
    view.types().forEach(it -> found.add("pg_type", it.id(), it.owner(), it.privileges()));
    for (RoutineDescriptor it : view.routines()) {
      found.add(it.isOperator() ? "pg_operator" : "pg_proc", it.id(), it.owner(), it.privileges());
    }
    view.collations()
        .all()
        .forEach(it -> found.add("pg_collation", it.defined().id(), it.owner(catalog), List.of()));
    database
        .publications()
        .forEach(it -> found.add("pg_publication", it.id(), it.owner(), List.of()));
    database
        .eventTriggers()
        .forEach(it -> found.add("pg_event_trigger", it.id(), it.owner(), List.of()));
    for (DefaultPrivileges it : database.defaultPrivileges()) {
      found.add("pg_default_acl", it.id(), Owner.ofRole(it.roleId()), it.privileges());
    }
    for (SearchObject it : database.installations().searchObjects()) {
      found.add(
          it instanceof DefinedDictionary ? "pg_ts_dict" : "pg_ts_config",
          it.oid(),
          it.owner(),
          List.of());
    }
    CatalogExtensions extensions = new CatalogExtensions(catalog, database.id());
    for (InstalledExtension it : database.installations().extensions()) {
      found.add(
          "pg_extension", ExtensionCatalog.oid(it.extension()), extensions.owner(it), List.of());
    }
  }

  private static void addBuiltIns(
      Dependents found, DatabaseDescriptor database, PostgresVersion version) {
    PgLanguage.names()
        .forEach((oid, name) ->
            found.addGrantees(
                "pg_language", oid, LanguagePrivileges.owner(), database.languages().of(name)));
    Installations installed = database.installations();
    if (!installed.hasChangedPrivileges()) {
      return;
    }
    for (FunctionCatalog.Entry entry : FunctionCatalog.of(version).functions()) {
      Function function = entry.function();
      if (function != null) {
        found.addGrantees(
            "pg_proc", entry.oid(), BuiltInGrants.OWNER, installed.privileges(function));
      }
    }
    for (List<@Nullable Object> row : TypeCatalog.TYPES.content()) {
      long oid = (Long) Objects.requireNonNull(row.getFirst());
      SqlType type = TypeCatalog.holderOfPrivileges(oid);
      if (type != null && type.oid() == oid) {
        found.addGrantees("pg_type", oid, BuiltInGrants.OWNER, installed.privileges(type));
      }
    }
  }

  private static void addTable(Dependents found, TableDescriptor table) {
    List<Privilege> held = table.properties().privileges();
    found.add("pg_class", table.id(), table.owner(), held);
    for (ColumnDescriptor column : table.visibleColumns()) {
      for (long role : found.grantees(table.owner(), held, column.id())) {
        found.row("pg_class", table.id(), table.columnNumber(column.id()), role, "a");
      }
    }
    for (Policy policy : table.properties().security().policies()) {
      policy.roleIds().forEach(role -> found.row("pg_policy", policy.id(), 0, role, "r"));
    }
  }

  /// Adds the rows about the objects of one database.
  ///
  /// @param databaseId 0 for the objects that all databases share
  private record Dependents(RowSet rows, DatabaseView view, long databaseId) {
    void add(String catalog, long object, Owner owner, List<Privilege> held) {
      row(catalog, object, 0, view.roleOid(owner), "o");
      addGrantees(catalog, object, owner, held);
    }

    void addGrantees(String catalog, long object, Owner owner, List<Privilege> held) {
      grantees(owner, held, 0).forEach(role -> row(catalog, object, 0, role, "a"));
    }

    /// The roles other than the owner that the privileges name, grantors included.
    Set<Long> grantees(Owner owner, List<Privilege> held, int columnId) {
      Set<Long> roles = new TreeSet<>();
      for (Privilege it : Each.filter(Privilege.grants(held), it -> it.columnId() == columnId)) {
        roles.add(it.roleId());
        roles.add(it.grantorId());
      }
      roles.remove(view.roleOid(owner));
      return roles;
    }

    void row(String catalog, long object, int column, long role, String type) {
      if (role >= SystemSchemas.FIRST_USER_OID) {
        rows.add()
            .set("dbid", databaseId)
            .set("classid", oid(catalog))
            .set("objid", object)
            .set("objsubid", column)
            .set("refclassid", oid("pg_authid"))
            .set("refobjid", role)
            .set("deptype", type);
      }
    }

    private static int oid(String catalog) {
      return ListedRelations.ALL.merged(SystemSchemas.PG_CATALOG, catalog).orElseThrow().oid();
    }
  }
}
