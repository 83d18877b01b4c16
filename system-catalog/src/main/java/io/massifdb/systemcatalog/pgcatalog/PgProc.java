package io.massifdb.systemcatalog.pgcatalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.BuiltInGrants;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.PostgresSignature.Parameter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.routine.RoutineRows;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_proc`: the function library and users' routines.
public final class PgProc extends CatalogTable {
  static final long OID = 1255;
  private static final long INTERNAL_LANGUAGE = 12;

  public PgProc() {
    super("pg_proc", 0.1, SystemKey.oid("oid"), SystemKey.name("proname"));
  }

  @Override
  protected void fillBuiltIn(RowSet rows, PostgresVersion version) {
    for (FunctionCatalog.Entry entry : FunctionCatalog.of(version).functions()) {
      RowSet.Row row = rows.add();
      row.set("oid", entry.oid())
          .set("proname", entry.name())
          .set("pronamespace", SystemSchemas.PG_CATALOG_OID)
          .set("proowner", DatabaseView.BOOTSTRAP_ROLE)
          .set("prolang", INTERNAL_LANGUAGE)
          .set("procost", 1.0)
          .set("prorows", entry.returnsSet() ? 1000.0 : 0.0)
          .set("provariadic", entry.variadic())
          .set("prokind", entry.kind())
          .set("proisstrict", entry.strict())
          .set("proretset", entry.returnsSet())
          .set("provolatile", entry.volatility())
          .set("proparallel", "s")
          .set("pronargs", entry.arguments().size())
          .set("pronargdefaults", entry.optional())
          .set("prorettype", entry.result())
          .set("proargtypes", RowSet.vector(SqlType.OID, entry.arguments()))
          .set("prosrc", entry.name());
      parameters(row, entry.parameters());
    }
  }

  private static void parameters(RowSet.Row row, List<Parameter> all) {
    if (Each.any(all, it -> !it.mode().equals("i"))) {
      row.set("proallargtypes", ArrayValue.of(SqlType.OID, Each.map(all, Parameter::type)))
          .set("proargmodes", ArrayValue.of(SqlType.INTERNAL_CHAR, Each.map(all, Parameter::mode)));
    }
    if (Each.any(all, it -> !it.name().isEmpty())) {
      row.set("proargnames", ArrayValue.of(SqlType.TEXT, Each.map(all, Parameter::name)));
    }
    if (Each.any(all, it -> it.defaultSql() != null)) {
      row.set(
          "proargdefaults",
          all.stream()
              .flatMap(it -> Stream.ofNullable(it.defaultSql()))
              .collect(Collectors.joining(", ")));
    }
  }

  @Override
  protected List<List<@Nullable Object>> inDatabase(
      List<List<@Nullable Object>> builtInRows, DatabaseView database) {
    List<List<@Nullable Object>> rows =
        new ExtensionCatalog(database)
            .placed(builtInRows, ordinal("pronamespace"), ExtensionCatalog::ownerOfFunction);
    Installations installed = ExtensionCatalog.names(database).installations();
    if (Each.any(installed.extensions(), it -> !it.extension().definedTypes().isEmpty())) {
      rows = Each.map(rows, row -> withDeclaredTypes(row, database));
    }
    return installed.hasChangedPrivileges()
        ? Each.map(rows, row -> withPrivileges(row, installed, database))
        : rows;
  }

  private List<@Nullable Object> withDeclaredTypes(
      List<@Nullable Object> row, DatabaseView database) {
    long oid = (Long) requireNonNull(row.getFirst());
    FunctionCatalog.Entry entry =
        requireNonNull(FunctionCatalog.of(database.postgresVersion()).find(oid));
    FunctionCatalog.Entry declared = ExtensionCatalog.declared(entry, database);
    if (declared.equals(entry)) {
      return row;
    }
    List<@Nullable Object> changed = new ArrayList<>(row);
    changed.set(ordinal("prorettype"), declared.result());
    changed.set(ordinal("proargtypes"), RowSet.vector(SqlType.OID, declared.arguments()));
    return changed;
  }

  private List<@Nullable Object> withPrivileges(
      List<@Nullable Object> row, Installations installed, DatabaseView database) {
    long oid = (Long) requireNonNull(row.getFirst());
    Function function =
        requireNonNull(FunctionCatalog.of(database.postgresVersion()).find(oid)).function();
    ArrayValue items =
        function == null
            ? null
            : AclItems.of(
                "f",
                BuiltInGrants.OWNER,
                installed.privileges(function),
                BuiltInGrants.initial(function),
                database);
    if (items == null) {
      return row;
    }
    List<@Nullable Object> changed = new ArrayList<>(row);
    changed.set(ordinal("proacl"), items);
    return changed;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    RoutineRows.fill(rows, database);
  }
}
