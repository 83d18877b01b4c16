package io.massifdb.ddl.definition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.Planner;
import io.massifdb.planner.settings.PlannerSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Names the stored objects that rely on PostgreSQL 15's behaviour, each with its repair. Up to
/// format version 15, a cluster that reported that version also behaved like it.
///
/// Nothing is rebuilt unasked, because only the owner knows which time zone was meant, and a
/// rebuilt unique index may find duplicates. Such data must still open.
public final class EarlierBehaviour {
  /// The last format version whose behaviour followed the reported version.
  public static final int LAST_FORMAT = 15;

  private static final Set<String> POWERS = Set.of("^", "pow", "power");

  private static final Set<String> EXTRACTS = Set.of("extract", "date_part");
  private static final Pattern QUARTER = Pattern.compile("(?i)\\b(?:quarter|qtr)\\b");

  private static final Pattern RETURNS_OLD_OR_NEW =
      Pattern.compile("(?is)\\breturning\\b(?:(?!\\b(?:into|old|new)\\b)[^;])*+\\b(?:old|new)\\b");

  private static final Pattern BOUND_CURSOR =
      Pattern.compile("(?i)\\bcursor\\s*(?:\\(|for\\b|is\\b)");

  private static final Set<ForeignKey.Action> WRITING =
      Set.of(ForeignKey.Action.CASCADE, ForeignKey.Action.SET_NULL, ForeignKey.Action.SET_DEFAULT);

  private final CatalogSnapshot catalog;
  private final List<String> found = new ArrayList<>();

  private EarlierBehaviour(CatalogSnapshot catalog) {
    this.catalog = catalog;
  }

  /// Searches the catalog of a cluster whose upgrade from [#LAST_FORMAT] is not finalized.
  public static List<String> ofCluster(CatalogSnapshot catalog) {
    PostgresVersion version = catalog.postgresVersion();
    EarlierBehaviour search = new EarlierBehaviour(catalog);
    search.rows(catalog.relations(), version);
    search.found.addAll(ofChangedFunctions(catalog.relations(), catalog));
    if (version.hadBehaviourOfItsOwn()) {
      for (Relation relation : catalog.relations()) {
        switch (relation) {
          case TableDescriptor table -> search.triggers(table);
          case RoutineDescriptor routine -> search.body(routine);
          default -> {}
        }
      }
      catalog.roles().forEach(search::createRole);
    }
    return search.found;
  }

  /// Searches relations that were written up to [#LAST_FORMAT] for results of functions and orders
  /// that have changed since. Their definitions do not tell their age, so the caller must know it.
  public static List<String> ofChangedFunctions(
      Collection<Relation> relations, CatalogSnapshot catalog) {
    EarlierBehaviour search = new EarlierBehaviour(catalog);
    search.found.addAll(EarlierTextRules.of(relations, catalog));
    search.quarters(relations);
    return search.found;
  }

  /// Searches restored relations of any age for rows and index entries that today's rules would not
  /// give.
  ///
  /// @param saved the version that the backup's cluster reported
  public static List<String> ofRestored(
      Collection<Relation> relations, CatalogSnapshot catalog, PostgresVersion saved) {
    EarlierBehaviour search = new EarlierBehaviour(catalog);
    search.rows(relations, saved);
    return search.found;
  }

  /// The definitions that are refused today can be left at either version, since a cluster could
  /// move to 18 with them.
  private void rows(Collection<Relation> relations, PostgresVersion version) {
    for (Relation relation : relations) {
      if (relation instanceof TableDescriptor table && !table.isView()) {
        timeZones(table);
        table.foreignKeys().forEach(key -> collations(key, table));
      }
    }
    if (version.hadBehaviourOfItsOwn()) {
      for (StoredResults.Use use : StoredResults.of(POWERS, relations, catalog)) {
        found.add(
            "%s may hold powers of numeric values with the digits of PostgreSQL 15; %s"
                .formatted(use.object(), use.repair()));
      }
    }
  }

  private void quarters(Collection<Relation> relations) {
    for (StoredResults.Use use :
        StoredResults.of(EXTRACTS, QUARTER.asPredicate(), relations, catalog)) {
      found.add(
          "%s takes a QUARTER, which has changed for negative intervals; if it meets those, %s"
              .formatted(use.object(), use.repair()));
    }
  }

  private void timeZones(TableDescriptor table) {
    for (ColumnDescriptor column : table.columns()) {
      if (!column.isGenerated() || !column.state().isPublic() || !readsSession(column, table)) {
        continue;
      }
      String problem = "depends on the time zone of the session that writes; ";
      String repair =
          " with a constant that has a zone, such as timestamptz '2026-01-01 00:00+00',"
              + " and without a cast of times within arrays, ranges or rows";
      List<IndexDescriptor> indexes = Each.filter(table.indexes(), it -> it.uses(column.id()));
      if (!column.hidden()) {
        add("column " + column.name(), table, problem + "use SET EXPRESSION" + repair);
      } else if (indexes.isEmpty()) {
        add("the partition key", table, problem + "create the table again" + repair);
      } else {
        indexes.forEach(it -> add("index " + it.name(), table, problem + "replace it" + repair));
      }
    }
  }

  private boolean readsSession(ColumnDescriptor column, TableDescriptor table) {
    try {
      new Planner(PlannerSettings.DEFAULT).requireSessionFree(table, column, catalog);
      return false;
    } catch (SqlException e) {
      // A definition that cannot be planned at all fails its statements, so it hides nothing.
      return e.state().equals(SqlState.INVALID_OBJECT_DEFINITION);
    }
  }

  private void collations(ForeignKey key, TableDescriptor table) {
    TableDescriptor parent = catalog.table(key.referencedTableId()).orElse(null);
    if (parent != null
        && !Each.map(key.columnIds(), id -> equalityOf(table.column(id)))
            .equals(Each.map(key.referencedColumnIds(), id -> equalityOf(parent.column(id))))) {
      add(
          "constraint " + key.name(),
          table,
          "joins different collations, one of them nondeterministic, so a dump of it does not"
              + " load; give its columns the collation of those that they reference");
    }
  }

  private static String equalityOf(ColumnDescriptor column) {
    Collation collation = column.type().statedCollation();
    return collation == null || collation.deterministic() ? "" : collation.name();
  }

  private void triggers(TableDescriptor table) {
    boolean cascades =
        Each.any(
            table.foreignKeys(),
            it -> WRITING.contains(it.onDelete()) || WRITING.contains(it.onUpdate()));
    for (Trigger trigger : table.triggers().list()) {
      if (cascades
          && trigger.time() == Trigger.Time.AFTER
          && !trigger.events().equals(Set.of(Trigger.Event.INSERT))) {
        add(
            "trigger " + trigger.name(),
            table,
            "runs as the table's owner when a foreign key's action fires it; use session_user"
                + " where it needs the role that has logged in");
      }
    }
  }

  private void body(RoutineDescriptor routine) {
    String code = StoredResults.code(routine);
    String name = VersionMisfits.describe(routine, catalog);
    if (RETURNS_OLD_OR_NEW.matcher(code).find()) {
      found.add(
          name
              + " has old or new in RETURNING, where they mean the changed row; if it means"
              + " variables, give the row other names with RETURNING WITH (OLD AS o, NEW AS n)");
    }
    if (BOUND_CURSOR.matcher(code).find() && routine.result().kind() == TypeKind.REFCURSOR) {
      found.add(
          name
              + " returns a bound cursor, which is not named after its variable; if callers fetch"
              + " by that name, assign it to the variable before OPEN");
    }
  }

  private void createRole(RoleDescriptor role) {
    if (role.createRole() && !role.superuser()) {
      found.add(
          ("role %s has CREATEROLE, with which it manages only the roles on which it has ADMIN;"
                  + " grant it those that it should keep WITH ADMIN TRUE, INHERIT FALSE, SET FALSE")
              .formatted(role.name()));
    }
  }

  private void add(String part, TableDescriptor table, String text) {
    found.add(part + " of " + VersionMisfits.describe(table, catalog) + " " + text);
  }
}
