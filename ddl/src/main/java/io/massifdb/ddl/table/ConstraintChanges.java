package io.massifdb.ddl.table;

import static io.massifdb.ddl.DdlContext.column;
import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ColumnTypes;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;

/// ADD, DROP, VALIDATE, ALTER and RENAME CONSTRAINT.
public final class ConstraintChanges {
  private ConstraintChanges() {}

  public static SchemaChange add(
      TableDescriptor table, TableConstraint constraint, boolean notValid, DdlContext context) {
    SqlIdentifier given = constraint.name();
    if (given != null
        && table.hasConstraint(last(given))
        && !(constraint instanceof TableConstraint.NotNull)) {
      if ((constraint instanceof TableConstraint.Unique
              || constraint instanceof TableConstraint.TemporalKey
              || constraint instanceof TableConstraint.Exclusion)
          && table.index(last(given)).isPresent()) {
        context.requireFree(table.schemaId(), last(given));
      }
      throw duplicate(table, last(given));
    }

    if (notValid && constraint instanceof TableConstraint.Exclusion) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "EXCLUDE constraints cannot be marked NOT VALID");
    }
    return switch (constraint) {
      case TableConstraint.Check check -> addCheck(table, check, notValid, context);
      case TableConstraint.NotNull notNull ->
          NotNullConstraints.add(table, notNull, notValid, context);
      case TableConstraint.TemporalKey key -> TemporalKeys.add(table, key, context);
      case TableConstraint.Unique unique -> addKey(table, unique, false, context);
      case TableConstraint.PrimaryKey(var name, var keys, var include, var options, var timing) ->
          addPrimaryKey(
              table,
              new TableConstraint.Unique(name, keys, include, options, false, timing),
              context);
      case TableConstraint.Exclusion exclusion ->
          IndexDefinition.exclusion(table, exclusion, context);
      case TableConstraint.UsingIndex using -> usingIndex(table, using, context);
      case TableConstraint.Reference reference ->
          ForeignKeyDefinition.add(table, reference, notValid, context);
    };
  }

  private static SchemaChange addCheck(
      TableDescriptor table,
      TableConstraint.Check definition,
      boolean notValid,
      DdlContext context) {
    SqlIdentifier given = definition.name();
    CheckConstraint check =
        TableDefinition.check(
                given == null ? null : last(given),
                definition.condition(),
                table.name(),
                table.columns(),
                table.checks())
            .withValidated(!notValid)
            .withEnforced(definition.enforced())
            .withNoInherit(definition.noInherit());
    List<CheckConstraint> checks = new ArrayList<>(table.checks());
    checks.add(check);
    SchemaChange stored = context.store(table.withChecks(checks));
    if (!check.validated()) {
      return stored;
    }
    String condition = check.expressionSql();
    // The query for violations has its own name for the table, which only the stored form knows.
    if (Trees.any(definition.condition().node(), it -> mentions(it, table.name()))) {
      condition =
          context
              .deparser()
              .stored(new Definition(table, Definition.Kind.CHECK, checks.size() - 1, condition));
    }
    return stored.with(
        violations(table, new CheckConstraint(check.name(), condition, check.columnIds())));
  }

  private static boolean mentions(Node node, String name) {
    return node instanceof Expr.ColumnRef column
        ? column.parts().contains(name)
        : node instanceof Expr.Star star && star.qualifier().contains(name);
  }

  public static SchemaChange.NewCheck violations(TableDescriptor table, CheckConstraint check) {
    return new SchemaChange.NewCheck(
        table.id(),
        "NOT (" + check.expressionSql() + ")",
        holder ->
            new SqlException(
                SqlState.CHECK_VIOLATION,
                "check constraint \"%s\" of relation \"%s\" is violated by some row"
                    .formatted(check.name(), holder.name())));
  }

  /// The key starts as a unique index, which [StorageKeys] turns into the storage key.
  private static SchemaChange addPrimaryKey(
      TableDescriptor table, TableConstraint.Unique definition, DdlContext context) {
    requireNoPrimaryKey(table);
    SchemaChange required =
        NotNullConstraints.forPrimaryKey(
            table, Each.map(definition.columns(), it -> column(table, it)), context);
    return required.then(
        addKey(required.catalog().table(table.id()).orElseThrow(), definition, true, context));
  }

  static void requireNoPrimaryKey(TableDescriptor table) {
    if (table.primaryKey().isPresent()) {
      throw new SqlException(
          SqlState.INVALID_TABLE_DEFINITION,
          "multiple primary keys for table \"" + table.name() + "\" are not allowed");
    }
  }

  private static SchemaChange addKey(
      TableDescriptor table,
      TableConstraint.Unique definition,
      boolean primary,
      DdlContext context) {
    SqlIdentifier given = definition.name();
    List<SqlIdentifier> keys = definition.columns();
    List<SqlIdentifier> include = definition.include();
    List<String> parts = new ArrayList<>();
    if (!primary) {
      keys.forEach(key -> parts.add(last(key)));
      include.forEach(column -> parts.add(last(column)));
    }
    List<IndexColumn> columns = new ArrayList<>();
    for (SqlIdentifier key : keys) {
      ColumnDescriptor column = column(table, key);
      ColumnTypes.requireKeyType(column);
      columns.add(IndexColumn.ascending(column.id()));
    }
    String name =
        given == null
            ? context.freeName(
                table.schemaId(), table.name(), parts, primary ? "pkey" : "key", List.of())
            : last(given);
    if (given != null) {
      context.requireFree(table.schemaId(), name);
    }
    IndexDescriptor index =
        new IndexDescriptor(
                table.nextIndexId(),
                context.newId().getAsLong(),
                name,
                true,
                columns,
                include.stream().map(it -> column(table, it).id()).toList(),
                SchemaState.DELETE_ONLY,
                true,
                null)
            .asConstraint(primary)
            .withNullsNotDistinct(definition.nullsNotDistinct())
            .withTiming(definition.timing());
    SchemaChange added =
        IndexDefinition.add(context, table, index, List.of(), definition.options());
    return index.isDeferrableKey()
        ? added.with(IndexDefinition.duplicates(table, index, context.catalog()))
        : added;
  }

  private static SchemaChange usingIndex(
      TableDescriptor table, TableConstraint.UsingIndex using, DdlContext context) {
    IndexDescriptor index =
        table
            .index(last(using.index()))
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_OBJECT,
                    "index \"" + last(using.index()) + "\" does not exist"));
    if (!index.unique() || index.predicateSql() != null || index.constraint()) {
      throw new SqlException(
          index.constraint()
              ? SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE
              : SqlState.WRONG_OBJECT_TYPE,
          index.constraint()
              ? "index \"" + index.name() + "\" is already associated with a constraint"
              : "\"" + index.name() + "\" is not a unique index");
    }
    if (index.columnIds().stream()
        .skip(HashSharding.isSharded(table, index) ? 1 : 0)
        .anyMatch(id -> table.column(id).isExpression())) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "index \"" + index.name() + "\" contains expressions");
    }
    SqlIdentifier given = using.name();
    IndexDescriptor changed =
        (given == null ? index : index.withName(last(given))).asConstraint(using.primaryKey());
    // A constraint has the default operator classes.
    TableDescriptor result =
        table
            .withCommentMoved("index", index.name(), changed.name())
            .declaring(all ->
                all.withIndex(
                    index,
                    it -> new Declarations.OfIndex(it.parameters(), it.clustered(), Map.of())));
    SchemaChange checks = SchemaChange.of(context.catalog());
    if (using.primaryKey()) {
      requireNoPrimaryKey(table);
      checks =
          NotNullConstraints.forPrimaryKey(
              result, Each.map(index.columnIds(), table::column), context);
      result = checks.catalog().table(table.id()).orElseThrow();
    }
    if (using.timing().isDeferrable()) {
      // A deferrable key's entries have another layout, so the index is rebuilt.
      withoutReferences(table, index.asConstraint(false), false, context.catalog());
      IndexDescriptor rebuilt =
          changed
              .withId(table.nextIndexId())
              .withTiming(using.timing())
              .withState(SchemaState.DELETE_ONLY);
      return checks
          .then(IndexDefinition.add(context, result.withoutIndex(index.id()), rebuilt))
          .with(IndexDefinition.duplicates(table, rebuilt, context.catalog()));
    }
    return checks.then(context.store(result.withIndex(changed)));
  }

  public static SchemaChange drop(
      TableDescriptor table, AlterAction.DropConstraint drop, DdlContext context) {
    String name = last(drop.constraint());
    List<CheckConstraint> checks =
        table.checks().stream().filter(check -> !check.name().equals(name)).toList();
    if (checks.size() < table.checks().size()) {
      return context.store(table.withChecks(checks));
    }
    List<ForeignKey> references =
        table.foreignKeys().stream().filter(key -> !key.name().equals(name)).toList();
    if (references.size() < table.foreignKeys().size()) {
      return context.store(table.withForeignKeys(references));
    }
    Optional<IndexDescriptor> index =
        table.indexes().stream()
            .filter(it -> it.constraint() && it.name().equals(name))
            .findFirst();
    if (index.isPresent()) {
      return dropKey(table, index.get(), drop.cascade(), context);
    }
    if (KeyChange.isKey(table, drop)) {
      CatalogSnapshot unreferenced =
          withoutReferences(table, table.primary(), drop.cascade(), context.catalog());
      return KeyChange.drop(
          unreferenced.table(table.id()).orElseThrow(), context.with(unreferenced));
    }
    if (table.triggers().named(name).filter(it -> it.constraint() != null).isPresent()) {
      throw new SqlException(
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "cannot drop constraint %1$s on table %2$s because trigger %1$s on table %2$s requires it"
              .formatted(name, table.name()),
          null,
          "You can drop trigger %s on table %s instead.".formatted(name, table.name()));
    }
    String text =
        "constraint \"%s\" of relation \"%s\" does not exist".formatted(name, table.name());
    if (drop.ifExists()) {
      return SchemaChange.nothing(context.catalog(), "00000", text + ", skipping");
    }
    throw new SqlException(SqlState.UNDEFINED_OBJECT, text);
  }

  private static SchemaChange dropKey(
      TableDescriptor table, IndexDescriptor index, boolean cascade, DdlContext context) {
    CatalogSnapshot catalog = withoutReferences(table, index, cascade, context.catalog());
    return context
        .with(catalog)
        .store(
            ExpressionColumns.withoutUnused(
                catalog.table(table.id()).orElseThrow().withoutIndex(index.id())));
  }

  /// Drops the foreign keys that need the index. Throws 2BP01 if there are any and `cascade` is
  /// false.
  public static CatalogSnapshot withoutReferences(
      TableDescriptor table, IndexDescriptor index, boolean cascade, CatalogSnapshot before) {
    CatalogSnapshot catalog = before;
    for (TableDescriptor child : catalog.referencing(table.id())) {
      for (ForeignKey key : child.foreignKeys()) {
        if (key.referencedTableId() == table.id()
            && key.matches(index)
            && (index.constraint() || isLastKey(index, table, key))) {
          if (!cascade) {
            throw new SqlException(
                SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                "cannot drop %s because other objects depend on it"
                    .formatted(
                        index.constraint()
                            ? "constraint " + index.name() + " on table " + table.name()
                            : "index " + index.name()),
                "constraint %s on table %s depends on index %s"
                    .formatted(key.name(), child.name(), index.name()),
                "Use DROP ... CASCADE to drop the dependent objects too.");
          }
          TableDescriptor present = catalog.table(child.id()).orElseThrow();
          catalog =
              catalog.with(
                  present
                      .withForeignKeys(
                          Each.filter(present.foreignKeys(), it -> it.oid() != key.oid()))
                      .withVersion(child.version() + 1));
        }
      }
    }
    return catalog;
  }

  /// Whether the foreign key could not be checked without the index.
  private static boolean isLastKey(IndexDescriptor index, TableDescriptor table, ForeignKey key) {
    return key.indexIn(table).isPresent()
        && key.indexIn(
                table.withIndexes(Each.filter(table.publicIndexes(), it -> it.id() != index.id())))
            .isEmpty();
  }

  public static SchemaChange validate(TableDescriptor table, String name, DdlContext context) {
    for (ForeignKey key : PartitionTree.foreignKeys(context.catalog(), table)) {
      if (key.name().equals(name)) {
        requireEnforced(key.enforced());
        if (!key.validated() && !table.foreignKeys().contains(key)) {
          // Only the ancestor stores the key, so the partition cannot be marked.
          return ForeignKeyDefinition.checked(context.store(table).catalog(), table, key)
              .with(
                  new SchemaChange.Notice(
                      "00000",
                      "constraint \"%s\" stays NOT VALID until it is validated on the partitioned table"
                          .formatted(name)));
        }
        SchemaChange stored =
            context.store(
                table.withForeignKeys(
                    table.foreignKeys().stream()
                        .map(it -> it.oid() == key.oid() ? it.withValidated(true) : it)
                        .toList()));
        return key.validated()
            ? SchemaChange.of(context.catalog())
            : stored.then(ForeignKeyDefinition.checked(stored.catalog(), table, key));
      }
    }
    for (CheckConstraint check : table.checks()) {
      if (check.name().equals(name)) {
        requireEnforced(check.enforced());
        return check.validated()
            ? SchemaChange.of(context.catalog())
            : context
                .store(
                    table.withChecks(
                        table.checks().stream()
                            .map(it -> it.name().equals(name) ? it.withValidated(true) : it)
                            .toList()))
                .with(violations(table, check));
      }
    }
    throw undefined(table, name);
  }

  private static void requireEnforced(boolean enforced) {
    if (!enforced) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "cannot validate NOT ENFORCED constraint");
    }
  }

  public static SchemaChange alter(
      TableDescriptor table, AlterAction.AlterConstraint alter, DdlContext context) {
    String name = last(alter.constraint());
    ForeignKey key =
        table.foreignKeys().stream().filter(it -> it.name().equals(name)).findFirst().orElse(null);
    ColumnDescriptor notNull = NotNullNames.column(table, name).orElse(null);
    if (notNull == null && !table.hasConstraint(name)) {
      if (PartitionTree.isInherited(context.catalog(), table, name)) {
        throw new SqlException(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "cannot alter constraint \"%s\" on relation \"%s\"".formatted(name, table.name()))
            .withHint("You may alter the constraint it derives from instead.");
      }
      throw undefined(table, name);
    }
    if (key == null && alter.timing() != null) {
      throw notA("foreign key", table, name);
    }
    if (key == null && alter.enforced() != null) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot alter enforceability of constraint \"%s\" of relation \"%s\""
              .formatted(name, table.name()));
    }
    Boolean inherit = alter.inherit();
    if (inherit == null) {
      return ForeignKeyDefinition.alter(table, Objects.requireNonNull(key), alter, context);
    }
    if (notNull == null) {
      throw notA("not-null", table, name);
    }
    return NotNullConstraints.setInherit(table, notNull, inherit, context);
  }

  private static SqlException notA(String kind, TableDescriptor table, String name) {
    return new SqlException(
        SqlState.WRONG_OBJECT_TYPE,
        "constraint \"%s\" of relation \"%s\" is not a %s constraint"
            .formatted(name, table.name(), kind));
  }

  public static SqlException duplicate(TableDescriptor table, String name) {
    return new SqlException(
        SqlState.DUPLICATE_OBJECT,
        "constraint \"%s\" for relation \"%s\" already exists".formatted(name, table.name()));
  }

  private static SqlException undefined(TableDescriptor table, String name) {
    return new SqlException(
        SqlState.UNDEFINED_OBJECT,
        "constraint \"%s\" of relation \"%s\" does not exist".formatted(name, table.name()));
  }

  public static SchemaChange rename(
      TableDescriptor table, String name, String newName, DdlContext context) {
    if (table.hasConstraint(newName)) {
      throw duplicate(table, newName);
    }
    Optional<ColumnDescriptor> notNull = NotNullNames.column(table, name);
    if (notNull.isPresent()) {
      return NotNullConstraints.rename(table, notNull.get(), newName, context);
    }
    Optional<IndexDescriptor> index =
        table.allIndexes().stream()
            .filter(it -> it.constraint() && it.name().equals(name))
            .findFirst();
    if (index.isPresent()) {
      context.requireFree(table.schemaId(), newName);
      return context.store(table.withIndexRenamed(index.get(), newName));
    }
    if (!table.hasConstraint(name)) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT,
          "constraint \"%s\" for table \"%s\" does not exist".formatted(name, table.name()));
    }
    return context.store(
        table
            .withCommentMoved("constraint", name, newName)
            .withChecks(
                table.checks().stream()
                    .map(check -> check.name().equals(name) ? check.withName(newName) : check)
                    .toList())
            .withForeignKeys(
                table.foreignKeys().stream()
                    .map(key -> key.name().equals(name) ? key.withName(newName) : key)
                    .toList()));
  }
}
