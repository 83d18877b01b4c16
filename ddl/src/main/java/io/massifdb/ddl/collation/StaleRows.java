package io.massifdb.ddl.collation;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.Recollation;
import io.massifdb.catalog.partition.PartitionConstraint;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.ddl.index.Reindexing;
import io.massifdb.ddl.table.ConstraintChanges;
import io.massifdb.ddl.table.ForeignKeyDefinition;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.ddl.type.Domains;
import io.massifdb.ddl.type.TableRowTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.scope.NamedCollations;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Finds what another ICU has computed in the tables of a database. It rebuilds their keys, and has
/// the rows checked against the constraints and partition bounds that depend on a collation.
final class StaleRows {
  private final DdlContext context;
  private final CatalogSnapshot before;
  private final List<TableDescriptor> tables;

  /// Whether a routine may use a collation that its arguments do not have. Only the source tells.
  private final boolean routinesMayCollate;

  private final List<SchemaChange.Effect> effects = new ArrayList<>();

  /// @param context the context before the refresh
  StaleRows(List<Relation> relations, DdlContext context) {
    this.context = context;
    this.before = context.catalog();
    this.tables = Each.filter(before.tables(context.databaseId()), it -> !it.isView());
    this.routinesMayCollate =
        Each.any(
            relations,
            it ->
                it instanceof RoutineDescriptor routine
                    ? mayCollate(routine)
                    : it instanceof TypeDescriptor type && Recollation.isStale(type.type()));
  }

  private static boolean mayCollate(RoutineDescriptor routine) {
    return Stream.concat(
            Stream.of(routine.body().source()),
            Definition.of(routine).stream().map(Definition::text))
        .anyMatch(it -> it.toLowerCase(Locale.ROOT).contains("collate"));
  }

  /// @param refreshed the catalog in which all collations have this node's version
  SchemaChange rebuilt(CatalogSnapshot refreshed) {
    CatalogSnapshot catalog = refreshed;
    for (TableDescriptor old : tables) {
      if (Each.any(old.columns(), it -> isAffected(it, old))) {
        requireReachable(old);
        TableDescriptor table = catalog.table(old.id()).orElseThrow();
        catalog =
            old.isPartitioned()
                ? catalog.with(withBoundsSorted(table, catalog))
                : withKeysRebuilt(old, table, catalog);
      }
    }
    for (TableDescriptor old : tables) {
      TableDescriptor table = catalog.table(old.id()).orElseThrow();
      checkForeignKeys(old, table, catalog);
      if (!old.isPartitioned()) {
        checkBounds(old, table, catalog);
        checkConstraints(old, table);
        Each.filter(old.visibleColumns(), it -> Recollation.isStale(it.type()))
            .forEach(it -> checkValues(table.column(it.id()), table));
      }
    }
    return new SchemaChange(catalog, effects);
  }

  private boolean isAffected(ColumnDescriptor column, TableDescriptor table) {
    return Recollation.isStale(column.type())
        || (column.isExpression() && isAffected(Definition.of(table, column.id()), table));
  }

  private boolean isAffected(Definition definition, TableDescriptor table) {
    return (!NamedCollations.of(definition).isEmpty() && NamedCollations.areStale(table, before))
        || Each.any(definition.references(), it -> isAffected(it, table));
  }

  private boolean isAffected(StoredText.Reference used, TableDescriptor table) {
    return switch (before.relation(used.objectId()).orElse(null)) {
      case TableDescriptor it when it.id() == table.id() && used.columnId() != 0 ->
          Recollation.isStale(table.column(used.columnId()).type());
      case TableDescriptor it -> Recollation.isStale(TableRowTypes.rowType(it));
      case TypeDescriptor it -> Recollation.isStale(it.type());
      case RoutineDescriptor _ -> routinesMayCollate;
      case null, default -> false;
    };
  }

  private boolean isAnyAffected(List<Integer> columnIds, TableDescriptor table) {
    return Each.any(columnIds, id -> isAffected(table.column(id), table));
  }

  private void requireReachable(TableDescriptor table) {
    Truncation.requireMayMove(table);
    String schema = before.schema(table.schemaId()).orElseThrow().name();
    if (CatalogNames.isForeignTemporary(schema, context.searchPath())) {
      throw new SqlException(
              SqlState.OBJECT_IN_USE,
              "cannot refresh the collations of temporary table \"%s.%s\" of another session"
                  .formatted(schema, table.name()))
          .withHint("End that session first.");
    }
  }

  private CatalogSnapshot withKeysRebuilt(
      TableDescriptor old, TableDescriptor table, CatalogSnapshot catalog) {
    if (isAnyAffected(old.primary().columnIds(), old)) {
      // The copy reads the old rows under the new types. It compares none of them.
      effects.add(new SchemaChange.Rewrite(table, Map.of()));
      TableDescriptor emptied = Truncation.emptied(ExpressionColumns.madeVirtual(table, _ -> true));
      for (IndexDescriptor index : emptied.indexes()) {
        if (index.isDeferrableKey() && !index.excludes()) {
          effects.add(IndexDefinition.duplicates(emptied, index, catalog));
        }
      }
      return catalog.with(emptied);
    }
    List<IndexDescriptor> affected =
        Each.filter(
            old.indexes(),
            index -> Each.any(old.columns(), it -> index.uses(it.id()) && isAffected(it, old)));
    SchemaChange change = Reindexing.rebuilt(table, affected, context.with(catalog));
    effects.addAll(change.effects());
    return change.catalog();
  }

  private static TableDescriptor withBoundsSorted(TableDescriptor table, CatalogSnapshot catalog) {
    PartitionScheme scheme = PartitionScheme.of(table);
    PartitionScheme.Conflict conflict = scheme.conflict();
    if (conflict != null) {
      String first = catalog.table(conflict.first().tableId()).orElseThrow().name();
      String second = catalog.table(conflict.second().tableId()).orElseThrow().name();
      throw misplaced(
          SqlState.INVALID_OBJECT_DEFINITION,
          conflict.first().equals(conflict.second())
              ? "the range of partition \"%s\" would be empty".formatted(first)
              : "partition \"%s\" would overlap partition \"%s\"".formatted(second, first));
    }
    return table.withPartitioning(table.partitioning().withPartitions(scheme.reordered()));
  }

  private static SqlException misplaced(SqlState state, String what) {
    return new SqlException(state, what + " under ICU " + Collation.actualVersion())
        .withHint("Detach the partition, refresh again, and insert its rows into its parent.");
  }

  private void checkBounds(TableDescriptor old, TableDescriptor table, CatalogSnapshot catalog) {
    boolean affected = false;
    for (TableDescriptor parent = PartitionTree.bounding(before, old);
        parent != null;
        parent = PartitionTree.bounding(before, parent)) {
      affected |= isAnyAffected(parent.partitioning().keyColumnIds(), parent);
    }
    String bounds = affected ? PartitionConstraint.of(catalog, table) : null;
    if (bounds != null) {
      effects.add(
          new SchemaChange.NewCheck(
              table.id(),
              "(" + StoredText.resolved("NOT (" + bounds + ")") + ")",
              _ ->
                  misplaced(
                      SqlState.CHECK_VIOLATION,
                      "a row would be outside of the bounds of partition \""
                          + table.name()
                          + "\"")));
    }
  }

  private void checkConstraints(TableDescriptor old, TableDescriptor table) {
    for (Definition definition : Definition.of(old)) {
      if (definition.kind() == Definition.Kind.CHECK
          && old.checks().get(definition.number()).validated()
          && isAffected(definition, old)) {
        effects.add(ConstraintChanges.violations(table, table.checks().get(definition.number())));
      }
    }
  }

  /// Under a deterministic collation, equal means identical in every version.
  private void checkForeignKeys(
      TableDescriptor old, TableDescriptor table, CatalogSnapshot catalog) {
    for (ForeignKey key : Each.filter(old.foreignKeys(), ForeignKey::validated)) {
      TableDescriptor parent = before.table(key.referencedTableId()).orElseThrow();
      if (key.referencedColumnIds().stream()
          .flatMap(id -> Recollation.collations(parent.column(id).type()).stream())
          .anyMatch(it -> it.isStale() && !it.deterministic())) {
        effects.addAll(ForeignKeyDefinition.checked(catalog, table, key).effects());
      }
    }
  }

  private void checkValues(ColumnDescriptor column, TableDescriptor table) {
    String where =
        "column \"%s\" of table \"%s\" under ICU %s"
            .formatted(column.name(), table.name(), Collation.actualVersion());
    if (hasCollatedRange(column.type())) {
      // Reading the text again refuses reversed bounds, and sorts and joins the parts of a
      // multirange.
      String text =
          "%s.%s::pg_catalog.text".formatted(SchemaChange.ROW, Names.quoted(column.name()));
      effects.add(
          new SchemaChange.NewCheck(
              table.id(),
              "(%1$s COLLATE \"C\") OPERATOR(pg_catalog.<>) (%1$s::%2$s::pg_catalog.text COLLATE \"C\")"
                  .formatted(text, typeName(column.type())),
              _ ->
                  new SqlException(
                          SqlState.DATA_EXCEPTION, "a range would change its meaning in " + where)
                      .withHint("Change the column's type to text, and refresh again.")));
    }
    DomainType domain = column.type().domain();
    for (DomainType.Check check : domain == null ? List.<DomainType.Check>of() : domain.checks()) {
      effects.add(
          new SchemaChange.NewCheck(
              table.id(),
              Domains.violation(column, check, before),
              _ ->
                  new SqlException(
                      SqlState.CHECK_VIOLATION,
                      "check constraint \"%s\" would be violated by %s"
                          .formatted(check.name(), where)),
              null,
              column.type().catalogOid()));
    }
  }

  private static String typeName(SqlType type) {
    SqlType base = type.base();
    return base.isArray()
        ? typeName(base.elementWithDomain()) + "[]"
        : StoredText.relation(base.catalogOid());
  }

  private static boolean hasCollatedRange(SqlType type) {
    RowType row = type.row();
    return type.isArray()
        ? hasCollatedRange(type.elementType())
        : row != null
            ? row.isNamed() && Each.any(row.types(), StaleRows::hasCollatedRange)
            : type.range() != null && !Recollation.collations(type).isEmpty();
  }
}
