package io.massifdb.ddl.table;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.GeneratedNames;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.declaration.Persistence;
import io.massifdb.expression.ShownValues;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;

/// Defines a FOREIGN KEY: resolves the referenced table and key, and builds the query that finds
/// violating rows.
public final class ForeignKeyDefinition {
  private final TableDescriptor table;
  private final TableConstraint.Reference definition;
  private final DdlContext context;

  private ForeignKeyDefinition(
      TableDescriptor table, TableConstraint.Reference definition, DdlContext context) {
    this.table = table;
    this.definition = definition;
    this.context = context;
  }

  static SchemaChange add(
      TableDescriptor table,
      TableConstraint.Reference definition,
      boolean notValid,
      DdlContext context) {
    return new ForeignKeyDefinition(table, definition, context).add(notValid);
  }

  private SchemaChange add(boolean notValid) {
    List<ColumnDescriptor> columns = columns(table, definition.columns());
    TableDescriptor parent = parent();
    Persistence.requireReferable(table, parent, context.catalog());
    List<ColumnDescriptor> referenced = referenced(parent);
    Rights rights = context.rights();
    if (!referenced.stream().allMatch(it -> rights.mayOnColumn("references", parent, it.id()))) {
      throw Rights.denied(parent.kindName(), parent.name());
    }
    if (columns.size() != referenced.size()) {
      throw new SqlException(
          SqlState.INVALID_FOREIGN_KEY,
          "number of referencing and referenced columns for foreign key disagree");
    }
    String name = name(columns);
    ForeignKey key =
        new ForeignKey(
            context.newId().getAsLong(),
            name,
            columns.stream().map(ColumnDescriptor::id).toList(),
            parent.id(),
            referenced.stream().map(ColumnDescriptor::id).toList(),
            definition.onDelete(),
            definition.onUpdate(),
            definition.matchFull(),
            definition.timing(),
            !notValid,
            setOnDelete(columns),
            definition.enforced(),
            definition.period());
    requireKey(parent, key);
    requireComparable(key, table, parent);
    requireNoAction(key);
    TableDescriptor changed = table.withForeignKey(key).withVersion(table.version() + 1);
    CatalogSnapshot catalog = context.catalog().with(changed);
    if (parent.id() != table.id()) {
      // Plans on the referenced table must be rebuilt to enforce the new key.
      catalog = catalog.with(parent.withVersion(parent.version() + 1));
    }
    SchemaChange change = SchemaChange.of(catalog);
    return notValid ? change : change.then(checked(catalog, changed, key));
  }

  private static void requireNoAction(ForeignKey key) {
    if (key.period()
        && (key.onUpdate() != ForeignKey.Action.NO_ACTION
            || key.onDelete() != ForeignKey.Action.NO_ACTION)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "unsupported ON %s action for foreign key constraint using PERIOD"
              .formatted(key.onUpdate() != ForeignKey.Action.NO_ACTION ? "UPDATE" : "DELETE"));
    }
  }

  /// Implements ALTER CONSTRAINT. A key that becomes enforced is validated.
  static SchemaChange alter(
      TableDescriptor table,
      ForeignKey old,
      AlterAction.AlterConstraint alter,
      DdlContext context) {
    boolean enforced = Objects.requireNonNullElse(alter.enforced(), old.enforced());
    boolean validates = enforced && !old.enforced();
    ForeignKey key =
        old.withTiming(Objects.requireNonNullElse(alter.timing(), old.timing()))
            .withEnforced(enforced)
            .withValidated(validates || old.validated());
    if (enforced == old.enforced()) {
      return context.store(
          table.withForeignKeys(
              Each.map(table.foreignKeys(), it -> it.oid() == key.oid() ? key : it)));
    }
    CatalogSnapshot catalog = replaced(context.catalog(), table.id(), key);
    return checked(catalog, table, key);
  }

  private TableDescriptor parent() {
    SqlIdentifier name = definition.table();
    boolean self =
        name.names.size() == 1
            && last(name).equals(table.name())
            && context.findRelation(name).isEmpty();
    if (self) {
      return table;
    }
    return context.referencedTable(name);
  }

  private static List<ColumnDescriptor> columns(TableDescriptor table, List<SqlIdentifier> names) {
    List<ColumnDescriptor> columns = new ArrayList<>();
    for (SqlIdentifier name : names) {
      columns.add(
          table
              .column(last(name))
              .filter(column -> !column.hidden() && column.state().isPublic())
              .orElseThrow(() ->
                  new SqlException(
                      SqlState.UNDEFINED_COLUMN,
                      "column \"%s\" referenced in foreign key constraint does not exist"
                          .formatted(last(name)))));
    }
    return columns;
  }

  private List<ColumnDescriptor> referenced(TableDescriptor parent) {
    if (!definition.referencedColumns().isEmpty()) {
      return columns(parent, definition.referencedColumns());
    }
    IndexDescriptor key =
        parent
            .primaryKey()
            .filter(it -> it.isTemporalKey() || !definition.period())
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_OBJECT,
                    "there is no primary key for referenced table \"" + parent.name() + "\""));
    if (key.isDeferrableKey()) {
      throw deferrable("primary key", parent);
    }
    if (key.isTemporalKey() && !definition.period()) {
      throw new SqlException(
          SqlState.INVALID_FOREIGN_KEY,
          "foreign key uses PERIOD on the referenced table but not the referencing table");
    }
    return key.columnIds().stream().map(parent::column).toList();
  }

  private static SqlException deferrable(String kind, TableDescriptor parent) {
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "cannot use a deferrable %s for referenced table \"%s\"".formatted(kind, parent.name()));
  }

  private static void requireKey(TableDescriptor parent, ForeignKey key) {
    boolean found = key.indexIn(parent).isPresent();
    if (!found && Each.any(parent.indexes(), it -> it.isDeferrableKey() && key.matches(it))) {
      throw deferrable("unique constraint", parent);
    }
    if (!found || Set.copyOf(key.referencedColumnIds()).size() < key.referencedColumnIds().size()) {
      throw new SqlException(
          SqlState.INVALID_FOREIGN_KEY,
          "there is no unique constraint matching given keys for referenced table \""
              + parent.name()
              + "\"");
    }
  }

  private static void requireComparable(
      ForeignKey key, TableDescriptor table, TableDescriptor target) {
    List<ColumnDescriptor> columns = Each.map(key.columnIds(), table::column);
    List<ColumnDescriptor> referenced = Each.map(key.referencedColumnIds(), target::column);
    for (int i = 0; i < columns.size(); i++) {
      SqlType child = columns.get(i).type();
      SqlType parent = referenced.get(i).type();
      if (!child.sameKind(parent) && !comparable(child, parent)) {
        throw new SqlException(
            SqlState.DATATYPE_MISMATCH,
            "foreign key constraint \"" + key.name() + "\" cannot be implemented",
            "Key columns \"%s\" and \"%s\" are of incompatible types: %s and %s."
                .formatted(
                    columns.get(i).name(),
                    referenced.get(i).name(),
                    child.sqlName(),
                    parent.sqlName()),
            null);
      }
      if (!equalityOf(child).equals(equalityOf(parent))) {
        throw new SqlException(
                SqlState.COLLATION_MISMATCH,
                "foreign key constraint \"" + key.name() + "\" cannot be implemented")
            .withDetail(
                "Key columns \"%s\" and \"%s\" need the same collation, since one is nondeterministic."
                    .formatted(columns.get(i).name(), referenced.get(i).name()));
      }
    }
  }

  /// All deterministic collations agree on which strings are equal.
  private static String equalityOf(SqlType type) {
    Collation collation = type.statedCollation();
    return collation == null || collation.deterministic() ? "" : collation.name();
  }

  /// As in PostgreSQL, the key is compared in its own type, so a fraction cannot refer to an
  /// integer, and a float cannot refer to a numeric.
  private static boolean comparable(SqlType child, SqlType parent) {
    if (numberRank(child) > numberRank(parent) && numberRank(parent) > 0) {
      return false;
    }
    return FunctionLibrary.resolve(
            "=", List.of(parent.withCollation(null), child.withCollation(null)))
        != null;
  }

  /// Numbers convert implicitly only to a higher rank. Other types have 0.
  private static int numberRank(SqlType type) {
    return switch (type.kind()) {
      case INT2, INT4, INT8 -> 1;
      case NUMERIC -> 2;
      case FLOAT4, FLOAT8 -> 3;
      default -> 0;
    };
  }

  private String name(List<ColumnDescriptor> columns) {
    SqlIdentifier given = definition.name();
    if (given != null) {
      if (table.hasConstraint(last(given))) {
        throw new SqlException(
            SqlState.DUPLICATE_OBJECT,
            "constraint \"%s\" for relation \"%s\" already exists"
                .formatted(last(given), table.name()));
      }
      return last(given);
    }
    List<String> names = columns.stream().map(ColumnDescriptor::name).toList();
    return GeneratedNames.choose(table.name(), names, "fkey", table::hasConstraint);
  }

  // ---- existing rows

  /// Updates the foreign keys from and to a column whose type, and perhaps id, has changed.
  static CatalogSnapshot withColumnReplaced(
      CatalogSnapshot before, TableDescriptor table, int from, int to) {
    CatalogSnapshot catalog = before;
    IntUnaryOperator moved = id -> id == from ? to : id;
    for (TableDescriptor child : withChildren(table, before)) {
      for (ForeignKey key : keysWith(table, from, child)) {
        catalog =
            replaced(
                catalog,
                child.id(),
                key.withColumns(
                    child.id() == table.id() ? moved : id -> id,
                    key.referencedTableId() == table.id() ? moved : id -> id));
      }
    }
    return catalog;
  }

  /// Revalidates the foreign keys from and to a column whose values have changed.
  static SchemaChange revalidate(CatalogSnapshot catalog, TableDescriptor table, int columnId) {
    SchemaChange change = SchemaChange.of(catalog);
    for (TableDescriptor child : withChildren(table, catalog)) {
      for (ForeignKey key : keysWith(table, columnId, child)) {
        TableDescriptor parent = catalog.table(key.referencedTableId()).orElseThrow();
        requireComparable(key, child, parent);
        if (key.validated()) {
          change = change.then(checked(catalog, child, key));
        }
      }
    }
    return change;
  }

  /// The table and those that refer to it, in order of id.
  private static List<TableDescriptor> withChildren(
      TableDescriptor table, CatalogSnapshot catalog) {
    return Stream.concat(
            catalog.table(table.id()).stream(), catalog.referencing(table.id()).stream())
        .distinct()
        .sorted(Comparator.comparingLong(TableDescriptor::id))
        .toList();
  }

  private static List<ForeignKey> keysWith(
      TableDescriptor table, int columnId, TableDescriptor child) {
    return child.foreignKeys().stream()
        .filter(key ->
            (child.id() == table.id() && key.columnIds().contains(columnId))
                || (key.referencedTableId() == table.id()
                    && key.referencedColumnIds().contains(columnId)))
        .toList();
  }

  private static CatalogSnapshot replaced(CatalogSnapshot before, long childId, ForeignKey key) {
    TableDescriptor old = before.table(childId).orElseThrow();
    TableDescriptor child =
        old.withForeignKeys(
                old.foreignKeys().stream().map(it -> it.oid() == key.oid() ? key : it).toList())
            .withVersion(old.version() + 1);
    TableDescriptor parent = before.with(child).table(key.referencedTableId()).orElseThrow();
    return before.with(child).with(parent.withVersion(parent.version() + 1));
  }

  /// Returns the check of all existing rows against the key, or none if the key is not enforced.
  public static SchemaChange checked(
      CatalogSnapshot catalog, TableDescriptor table, ForeignKey key) {
    if (!key.enforced()) {
      return SchemaChange.of(catalog);
    }
    TableDescriptor parent = catalog.table(key.referencedTableId()).orElseThrow();
    String violated = KeyComparison.violation(key, table, SchemaChange.ROW, catalog);
    return SchemaChange.of(catalog)
        .with(
            new SchemaChange.NewCheck(
                table.id(),
                violated,
                holder ->
                    new SqlException(
                            SqlState.FOREIGN_KEY_VIOLATION,
                            "insert or update on table \"%s\" violates foreign key constraint \"%s\""
                                .formatted(holder.name(), key.name()))
                        .showing(
                            ShownValues.ofAbsentKey(table.id(), key.columnIds(), parent.name()))
                        .withSubject(
                            new SqlException.Subject(
                                catalog.schema(holder.schemaId()).orElseThrow().name(),
                                holder.name(),
                                null,
                                key.name())),
                detail(table, key, parent)));
  }

  /// Returns the SQL expression for the detail of a violation.
  private static String detail(TableDescriptor table, ForeignKey key, TableDescriptor parent) {
    String names = String.join(", ", Each.map(key.columnIds(), id -> table.column(id).name()));
    String values = String.join(", ", Each.map(key.columnIds(), id -> quoted(table, id)));
    return "CASE WHEN pg_catalog.num_nulls(%1$s) > 0 THEN %2$s ELSE pg_catalog.concat(%3$s, pg_catalog.concat_ws(', ', %1$s), %4$s) END"
        .formatted(
            values,
            Quoting.literal("MATCH FULL does not allow mixing of null and nonnull key values."),
            Quoting.literal("Key (" + names + ")=("),
            Quoting.literal(") is not present in table \"" + parent.name() + "\"."));
  }

  private static String quoted(TableDescriptor table, int columnId) {
    return Names.quoted(table.column(columnId).name());
  }

  private List<Integer> setOnDelete(List<ColumnDescriptor> key) {
    List<ColumnDescriptor> named = columns(table, definition.setOnDelete());
    for (ColumnDescriptor column : named) {
      if (!key.contains(column)) {
        throw new SqlException(
            SqlState.INVALID_COLUMN_REFERENCE,
            "column \""
                + column.name()
                + "\" referenced in ON DELETE SET action must be part of foreign key");
      }
    }
    return named.stream().map(ColumnDescriptor::id).distinct().toList();
  }
}
