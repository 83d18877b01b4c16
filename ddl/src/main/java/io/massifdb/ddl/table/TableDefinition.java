package io.massifdb.ddl.table;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.GeneratedNames;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ColumnTypes;
import io.massifdb.ddl.column.GeneratedColumnRules;
import io.massifdb.ddl.declaration.ColumnDeclarations;
import io.massifdb.ddl.declaration.IndexDeclarations;
import io.massifdb.ddl.declaration.TableDeclarations;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.ddl.sequence.Sequences;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.bind.expression.SystemColumns;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.ColumnDefinition;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Implements CREATE TABLE. Constraints, implicit keys and sequences get the names that PostgreSQL
/// gives them.
public final class TableDefinition {
  private static final int COLUMNS_MAX = 1600;
  private static final String IMPLICIT_KEY = "rowid";

  /// No user's name has this form, so it never collides.
  static final String IMPLICIT_INDEX = "........rowid........";

  private final DdlContext context;
  private final SchemaDescriptor schema;
  private final String name;
  private final long tableId;
  private final List<ColumnDescriptor> columns = new ArrayList<>();
  private final List<IndexDescriptor> indexes = new ArrayList<>();
  private final List<CheckConstraint> checks = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private final Map<Long, Map<String, String>> keyParameters = new LinkedHashMap<>();
  private @Nullable IndexDescriptor primary;
  private CatalogSnapshot catalog;

  private TableDefinition(DdlContext context, SqlIdentifier tableName) {
    this.context = context;
    this.schema = context.targetSchema(tableName);
    this.name = last(tableName);
    this.catalog = context.catalog();
    this.tableId = context.newId().getAsLong();
    names.add(name);
  }

  public static SchemaChange create(Ddl.CreateTable written, DdlContext given) {
    return TableDeclarations.withOwnParameters(
        create(written, false, given), written.options(), given);
  }

  /// Creates a table with the columns of its parents. The caller adds their constraints.
  ///
  /// @param parents is asked only if the table is new
  public static SchemaChange inheriting(
      Ddl.CreateTable written, Supplier<List<TableDescriptor>> parents, DdlContext given) {
    return TableDeclarations.withOwnParameters(
        create(written, false, parents, given), written.options(), given);
  }

  /// @param partitioned whether the caller will give the table a partition key
  public static SchemaChange create(
      Ddl.CreateTable written, boolean partitioned, DdlContext given) {
    return create(written, partitioned, List::of, given);
  }

  private static SchemaChange create(
      Ddl.CreateTable written,
      boolean partitioned,
      Supplier<List<TableDescriptor>> parents,
      DdlContext given) {
    DdlContext context = given.forCreating(written.name(), written.temporary());
    SchemaDescriptor schema = context.targetSchema(written.name());
    String name = last(written.name());
    if (written.ifNotExists() && context.isTaken(schema.id(), name)) {
      return SchemaChange.nothing(
          context.catalog(),
          SqlState.DUPLICATE_TABLE.code(),
          "relation \"" + name + "\" already exists, skipping");
    }
    context.requireFree(schema.id(), name);
    LikeClauses likes = new LikeClauses(RepeatedKeys.without(written), context);
    InheritedColumns inherited = new InheritedColumns(parents.get());
    Ddl.CreateTable statement = inherited.merged(likes.expanded(), likes);
    // A partition has its parent's columns, whatever they are called.
    if (!Each.any(written.likes(), Ddl.TableLike::ofParent)) {
      statement.columns().forEach(it -> SystemColumns.requireOtherName(last(it.name())));
    }
    TableDefinition definition = new TableDefinition(context, statement.name());
    statement.columns().forEach(definition::addColumn);
    // The parser lists the constraints of columns among those of the table.
    statement.constraints().forEach(definition::addConstraint);
    definition.requireAgreeingNotNulls(statement);
    definition.columns.forEach(column -> GeneratedColumnRules.check(column, definition.columns));
    SchemaChange change =
        created(
            statement.onCommit(),
            context,
            definition.finish(table ->
                definition.declared(
                    table.withProperties(table.properties().withOnCommit(statement.onCommit())),
                    statement)));
    for (TableConstraint constraint : statement.constraints()) {
      if (constraint instanceof TableConstraint.TemporalKey key) {
        TableDescriptor table = change.catalog().table(definition.tableId).orElseThrow();
        change = change.then(TemporalKeys.add(table, key, context.with(change.catalog())));
      }
    }
    // Foreign keys are added once the table exists, because they may refer to it.
    for (TableConstraint constraint : statement.constraints()) {
      if (constraint instanceof TableConstraint.Reference reference) {
        TableDescriptor table = change.catalog().table(definition.tableId).orElseThrow();
        change =
            change.then(
                SchemaChange.of(
                    ForeignKeyDefinition.add(
                            table, reference, false, context.with(change.catalog()))
                        .catalog()));
      }
    }
    for (TableConstraint constraint : statement.constraints()) {
      if (constraint instanceof TableConstraint.Exclusion exclusion) {
        TableDescriptor table = change.catalog().table(definition.tableId).orElseThrow();
        change =
            change.then(
                IndexDefinition.exclusion(table, exclusion, context.with(change.catalog())));
      }
    }
    change = TableDeclarations.ofNew(change, definition.tableId, statement.options(), partitioned);
    return inherited.finish(definition.tableId, likes.finish(definition.tableId, change));
  }

  /// Keeps UNLOGGED, the compression of the columns and the storage parameters of the keys.
  private TableDescriptor declared(TableDescriptor table, Ddl.CreateTable statement) {
    TableDescriptor result = table.declaring(it -> it.withUnlogged(statement.options().unlogged()));
    for (ColumnDefinition column : statement.columns()) {
      result = ColumnDeclarations.ofNew(result, column);
    }
    for (IndexDescriptor index : table.allIndexes()) {
      Map<String, String> parameters = keyParameters.getOrDefault(index.oid(), Map.of());
      result = IndexDeclarations.ofNew(result, index, List.of(), parameters);
    }
    return result;
  }

  /// Creates the table of CREATE TABLE AS, whose columns have no constraints.
  public static SchemaChange create(
      Ddl.CreateTableAs statement,
      List<String> columnNames,
      List<SqlType> types,
      DdlContext given) {
    DdlContext context = given.forCreating(statement.name(), statement.temporary());
    SqlIdentifier name = statement.name();
    long schemaId = context.targetSchema(name).id();
    if (statement.ifNotExists() && context.isTaken(schemaId, last(name))) {
      return SchemaChange.nothing(
          given.catalog(),
          SqlState.DUPLICATE_TABLE.code(),
          "relation \"" + last(name) + "\" already exists, skipping");
    }
    context.requireFree(schemaId, last(name));
    TableDefinition definition = new TableDefinition(context, name);
    for (int i = 0; i < columnNames.size(); i++) {
      definition.checkNewColumn(columnNames.get(i));
      SystemColumns.requireOtherName(columnNames.get(i));
      SqlType type = storable(types.get(i).plain());
      definition.columns.add(
          ColumnDescriptor.of(definition.columns.size() + 1, columnNames.get(i), type, true)
              .withDeclaredType(ColumnTypes.collatedAs(types.get(i), type, context)));
    }
    SchemaChange change =
        created(
            statement.onCommit(),
            context,
            definition.finish(table -> {
              TableDescriptor result =
                  table.withProperties(table.properties().withOnCommit(statement.onCommit()));
              return statement.materializedView()
                  ? Definitions.resolved(result.asMaterializedView(statement.querySql()), context)
                      .withProperties(result.properties().withPopulated(statement.withData()))
                  : result;
            }));
    change = TableDeclarations.ofNew(change, definition.tableId, statement.options(), false);
    return TableDeclarations.withOwnParameters(change, statement.options(), given);
  }

  private static SqlType storable(SqlType type) {
    return type.kind() == TypeKind.UNKNOWN ? SqlType.TEXT : type;
  }

  private void checkNewColumn(String column) {
    if (columns.stream().anyMatch(it -> it.name().equals(column))) {
      throw new SqlException(
          SqlState.DUPLICATE_COLUMN, "column \"" + column + "\" specified more than once");
    }
    if (columns.size() >= COLUMNS_MAX) {
      throw new SqlException(
          SqlState.TOO_MANY_COLUMNS, "tables can have at most " + COLUMNS_MAX + " columns");
    }
  }

  private void addColumn(ColumnDefinition definition) {
    String column = last(definition.name());
    checkNewColumn(column);
    int id = columns.size() + 1;
    columns.add(column(definition, id));
    if (definition.serial()) {
      addOwnedSequence(definition, id);
    }
  }

  /// Builds the column without its sequence, which needs the table.
  static ColumnDescriptor column(ColumnDefinition definition, int id) {
    Statement.Expression defaultValue = definition.defaultValue();
    Boolean nullable = definition.nullable();
    return ColumnDescriptor.of(
            id,
            last(definition.name()),
            definition.type(),
            nullable == null ? !definition.serial() : nullable)
        .withDefault(defaultValue == null ? null : defaultValue.sql())
        .withDeclaredType(definition.type())
        .withFilling(definition.filling());
  }

  private void addOwnedSequence(ColumnDefinition definition, int columnId) {
    String column = last(definition.name());
    String sequenceName = context.freeName(schema.id(), name, List.of(column), "seq", names);
    names.add(sequenceName);
    SequenceDescriptor sequence =
        Sequences.ofColumn(definition, schema, sequenceName, tableId, columnId, context);
    catalog = catalog.with(sequence);
    columns.set(
        columnId - 1,
        columns
            .get(columnId - 1)
            .withDefault(Sequences.nextValue(sequence))
            .withOwnedSequence(sequence.id()));
  }

  private void addConstraint(TableConstraint constraint) {
    switch (constraint) {
      case TableConstraint.PrimaryKey(
              var given,
              var keys,
              var include,
              var options,
              var timing) -> {
        if (primary != null || indexes.stream().anyMatch(IndexDescriptor::primaryKey)) {
          throw new SqlException(
              SqlState.INVALID_TABLE_DEFINITION,
              "multiple primary keys for table \"" + name + "\" are not allowed");
        }
        List<IndexColumn> columnsOfKey = keyColumns(keys);
        for (IndexColumn key : columnsOfKey) {
          columns.set(key.columnId() - 1, columns.get(key.columnId() - 1).withNullable(false));
        }
        IndexDescriptor key =
            index(
                    1,
                    indexName(given, List.of(), "pkey"),
                    columnsOfKey,
                    include.stream().map(this::columnId).toList())
                .asConstraint(true);
        keyParameters.put(key.oid(), options);
        if (timing.isDeferrable()) {
          // Rows cannot be stored under a key that may temporarily have duplicates.
          indexes.add(key.withId(indexes.size() + 2).withTiming(timing));
        } else {
          primary = key;
        }
      }
      case TableConstraint.Unique(
              var given,
              var keys,
              var include,
              var options,
              boolean notDistinct,
              var timing) -> {
        List<IndexColumn> columnsOfKey = keyColumns(keys);
        String indexName =
            indexName(
                given,
                Stream.concat(keys.stream(), include.stream()).map(DdlContext::last).toList(),
                "key");
        indexes.add(
            index(
                    indexes.size() + 2,
                    indexName,
                    columnsOfKey,
                    include.stream().map(this::columnId).toList())
                .withNullsNotDistinct(notDistinct)
                .withTiming(timing));
        keyParameters.put(indexes.getLast().oid(), options);
      }
      case TableConstraint.Check(var given, var condition, boolean enforced, boolean noInherit) ->
          checks.add(
              check(given == null ? null : last(given), condition, name, columns, checks)
                  .withEnforced(enforced)
                  .withNoInherit(noInherit));
      case TableConstraint.NotNull notNull -> {
        int place = columnId(notNull.column()) - 1;
        columns.set(place, NotNullConstraints.declared(columns.get(place), notNull));
      }
      case TableConstraint.Reference _,
          TableConstraint.Exclusion _,
          TableConstraint.TemporalKey _ -> {}
      case TableConstraint.UsingIndex _ ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "USING INDEX belongs to ALTER TABLE");
    }
  }

  /// NO INHERIT contradicts the NOT NULL that a key or a sequence implies, and a plain one.
  private void requireAgreeingNotNulls(Ddl.CreateTable statement) {
    for (TableConstraint constraint : statement.constraints()) {
      if (constraint instanceof TableConstraint.NotNull notNull && notNull.noInherit()) {
        int id = columnId(notNull.column());
        ColumnDefinition written = statement.columns().get(id - 1);
        if (written.serial()
            || (notNull.standalone()
                && Boolean.FALSE.equals(written.nullable())
                && !Each.any(written.constraints(), TableConstraint.NotNull.class::isInstance))
            || (primary != null && primary.columnIds().contains(id))) {
          throw NotNullConstraints.conflictingInheritance(last(notNull.column()));
        }
      }
    }
  }

  private String indexName(@Nullable SqlIdentifier given, List<String> keys, String suffix) {
    String chosen;
    if (given != null) {
      chosen = last(given);
      if (names.contains(chosen)) {
        throw new SqlException(
            SqlState.DUPLICATE_TABLE, "relation \"" + chosen + "\" already exists");
      }
      context.requireFree(schema.id(), chosen);
    } else {
      chosen = context.freeName(schema.id(), name, keys, suffix, names);
    }
    names.add(chosen);
    return chosen;
  }

  private IndexDescriptor index(
      int id, String indexName, List<IndexColumn> keys, List<Integer> stored) {
    return new IndexDescriptor(
        id,
        context.newId().getAsLong(),
        indexName,
        true,
        keys,
        stored,
        SchemaState.PUBLIC,
        true,
        null);
  }

  private List<IndexColumn> keyColumns(List<SqlIdentifier> keys) {
    Set<Integer> ids = new LinkedHashSet<>();
    for (SqlIdentifier key : keys) {
      int id = columnId(key);
      ColumnTypes.requireKeyType(columns.get(id - 1));
      if (!ids.add(id)) {
        throw new SqlException(
            SqlState.DUPLICATE_COLUMN,
            "column \"" + last(key) + "\" appears twice in unique constraint");
      }
    }
    return ids.stream().map(IndexColumn::ascending).toList();
  }

  private int columnId(SqlIdentifier column) {
    for (ColumnDescriptor candidate : columns) {
      if (candidate.name().equals(last(column))) {
        return candidate.id();
      }
    }
    throw new SqlException(
        SqlState.UNDEFINED_COLUMN, "column \"" + last(column) + "\" named in key does not exist");
  }

  /// Builds a check constraint with its given or generated name.
  static CheckConstraint check(
      @Nullable String given,
      Statement.Expression condition,
      String table,
      List<ColumnDescriptor> columns,
      List<CheckConstraint> existing) {
    List<ColumnDescriptor> used = GeneratedColumnRules.columnsNamedIn(condition.node(), columns);
    String chosen = given;
    if (chosen == null) {
      List<String> column = used.size() == 1 ? List.of(used.getFirst().name()) : List.of();
      chosen = GeneratedNames.choose(table, column, "check", it -> isNamed(existing, it));
    } else if (isNamed(existing, chosen)) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "constraint \"" + chosen + "\" for relation \"" + table + "\" already exists");
    }
    return new CheckConstraint(
        chosen, condition.sql(), used.stream().map(ColumnDescriptor::id).toList());
  }

  private static boolean isNamed(List<CheckConstraint> checks, String name) {
    return checks.stream().anyMatch(check -> check.name().equals(name));
  }

  private CatalogSnapshot finish(UnaryOperator<TableDescriptor> last) {
    IndexDescriptor key = primary == null ? implicitKey() : primary;
    TableDescriptor table =
        TableDescriptor.table(
                tableId,
                context.databaseId(),
                schema.id(),
                name,
                columns,
                key,
                Owner.named(context.user()))
            .withIndexes(indexes)
            .withChecks(checks);
    return catalog.with(last.apply(table));
  }

  private IndexDescriptor implicitKey() {
    int id = columns.size() + 1;
    columns.add(
        ColumnDescriptor.of(id, implicitKeyName(columns), SqlType.INT8, false).withHidden(true));
    return index(1, IMPLICIT_INDEX, List.of(IndexColumn.ascending(id)), List.of());
  }

  static String implicitKeyName(List<ColumnDescriptor> columns) {
    Set<String> taken = new LinkedHashSet<>();
    columns.forEach(column -> taken.add(column.name()));
    String candidate = IMPLICIT_KEY;
    while (taken.contains(candidate)) {
      candidate += "_";
    }
    return candidate;
  }

  private static SchemaChange created(
      TableProperties.OnCommit onCommit, DdlContext context, CatalogSnapshot catalog) {
    if (onCommit != TableProperties.OnCommit.KEEP && !context.temporary()) {
      throw new SqlException(
          SqlState.INVALID_TABLE_DEFINITION, "ON COMMIT can only be used on temporary tables");
    }
    return SchemaChange.of(catalog);
  }
}
