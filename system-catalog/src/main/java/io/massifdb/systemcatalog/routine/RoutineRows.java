package io.massifdb.systemcatalog.routine;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.catalog.routine.RoutineParameter.Mode;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The rows of `pg_proc` for users' routines.
public final class RoutineRows {
  public static final long PG_OPERATOR = 2617;
  public static final long PG_PROC = 1255;

  private static final Map<String, Long> LANGUAGES =
      Map.of("internal", 12L, "sql", 14L, "plpgsql", 13563L);

  private RoutineRows() {}

  /// Returns the database's routines without operators, with their types resolved in the current
  /// catalog.
  public static List<RoutineDescriptor> all(DatabaseView database) {
    return Each.filter(database.routines(), it -> !it.isOperator());
  }

  /// The oid of the system table that lists it.
  public static long catalogOf(RoutineDescriptor routine) {
    return routine.isOperator() ? PG_OPERATOR : PG_PROC;
  }

  public static Optional<RoutineDescriptor> of(long oid, DatabaseView database) {
    return database
        .catalog()
        .routine(oid)
        .filter(it -> !it.isOperator() && it.databaseId() == database.id())
        .map(it -> CatalogRoutines.current(it, database.catalog()));
  }

  private static String source(RoutineDescriptor routine, DatabaseView session) {
    return session.shown(routine, routine.body().source());
  }

  public static void fill(RowSet rows, DatabaseView database) {
    for (RoutineDescriptor routine :
        Each.filter(rows.wantedRoutines(database), it -> !it.isOperator())) {
      RoutineOptions options = routine.options();
      RoutineBody body = routine.body();
      RowSet.Row row = rows.add();
      row.set("oid", routine.id())
          .set("proname", routine.name())
          .set("pronamespace", routine.schemaId())
          .set("proowner", database.roleOid(routine.owner()))
          .set("prolang", LANGUAGES.get(body.language()))
          .set("procost", (double) (float) options.cost())
          .set("prorows", (double) (float) options.rows())
          .set("prokind", letter(routine.kind()))
          .set("prosecdef", options.securityDefiner())
          .set("proleakproof", options.leakproof())
          .set("proisstrict", options.strict())
          .set("proretset", routine.returnsSet())
          .set("provolatile", letter(options.volatility()))
          .set("proparallel", letter(options.parallel()))
          .set("prorettype", routine.result().catalogOid())
          .setOnRead("prosrc", session -> body.isStandard() ? "" : source(routine, session))
          .setOnRead(
              "prosqlbody",
              session ->
                  body.isStandard()
                      ? StoredText.replace(source(routine, session), it -> it.substring(1))
                      : null)
          .setOnRead(
              "proconfig",
              session ->
                  options.settings().isEmpty()
                      ? null
                      : ArrayValue.of(
                          SqlType.TEXT,
                          Each.map(
                              options.settings(),
                              it -> it.name() + "=" + session.shown(routine, it.value()))))
          .set(
              "proacl",
              AclItems.of(
                  "f",
                  routine.owner(),
                  routine.privileges(),
                  RoutineDescriptor.OF_EVERYBODY,
                  database));
      parameters(row, routine);
    }
  }

  private static void parameters(RowSet.Row row, RoutineDescriptor routine) {
    List<RoutineParameter> all = routine.parameters();
    List<Integer> defaults = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).defaultSql() != null) {
        defaults.add(i);
      }
      if (all.get(i).mode() == Mode.VARIADIC) {
        row.set(
            "provariadic",
            requireNonNull(CatalogRoutines.variadicElement(all.get(i).type())).catalogOid());
      }
    }
    row.set("pronargs", routine.inputs().size())
        .set("pronargdefaults", defaults.size())
        .set("proargtypes", RowSet.vector(SqlType.OID, oids(routine.inputs())));
    if (!defaults.isEmpty()) {
      row.setOnRead(
          "proargdefaults",
          session ->
              defaults.stream()
                  .map(place -> RoutineTexts.defaultOf(routine, place, session))
                  .collect(Collectors.joining(", ")));
    }
    if (Each.any(all, it -> it.mode() != Mode.IN)) {
      row.set("proallargtypes", ArrayValue.of(SqlType.OID, oids(all)))
          .set(
              "proargmodes",
              ArrayValue.of(
                  SqlType.INTERNAL_CHAR,
                  Each.map(all, it -> it.mode() == Mode.INOUT ? "b" : letter(it.mode()))));
    }
    if (Each.any(all, it -> !it.name().isEmpty())) {
      row.set("proargnames", ArrayValue.of(SqlType.TEXT, Each.map(all, RoutineParameter::name)));
    }
  }

  private static List<Long> oids(List<RoutineParameter> parameters) {
    return Each.map(parameters, it -> (long) it.type().catalogOid());
  }

  private static String letter(Enum<?> constant) {
    return constant.name().substring(0, 1).toLowerCase(Locale.ROOT);
  }
}
