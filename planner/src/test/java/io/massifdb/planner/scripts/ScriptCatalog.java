package io.massifdb.planner.scripts;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.function.hash.Shards;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.Clusters;
import io.massifdb.sqlfrontend.bind.Binder;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.systemcatalog.SystemTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;

/// Descriptors from CREATE TABLE and CREATE INDEX, in the shape that the server gives them.
///
/// A table has columns, NOT NULL, a primary key or none, and references to primary keys. Indexes
/// need a name; a unique key is made by CREATE UNIQUE INDEX.
final class ScriptCatalog {
  private static final long DATABASE = 1;
  private static final long SCHEMA = 2;
  private static final String OWNER = "root";

  private CatalogSnapshot catalog =
      CatalogSnapshot.empty()
          .with(new DatabaseDescriptor(DATABASE, "test", Owner.named(OWNER), 1))
          .with(new SchemaDescriptor(SCHEMA, DATABASE, "public", Owner.named(OWNER), 1));
  private long nextId = 20_000;

  CatalogSnapshot snapshot() {
    return catalog;
  }

  BindContext context() {
    return BindContext.of(catalog, DATABASE, SystemTables.standard());
  }

  TableDescriptor table(String name) {
    return catalog
        .table(DATABASE, "public", name)
        .orElseThrow(() -> new IllegalArgumentException("no table " + name));
  }

  void define(String sql) {
    for (ParsedStatement parsed : SqlParser.parse(sql)) {
      switch (parsed.statement()) {
        case Ddl.CreateTable create -> createTable(create);
        case Ddl.CreateIndex create -> createIndex(create);
        default -> throw new IllegalArgumentException("neither a table nor an index");
      }
    }
  }

  private void createTable(Ddl.CreateTable create) {
    require(
        !create.temporary() && create.likes().isEmpty() && create.options().parameters().isEmpty(),
        create);
    String name = create.name().getSimple();
    List<ColumnDescriptor> columns = new ArrayList<>();
    List<TableConstraint> constraints = new ArrayList<>(create.constraints());
    for (Ddl.ColumnDefinition column : create.columns()) {
      require(
          !column.serial() && column.sequence() == null && column.defaultValue() == null, column);
      columns.add(
          ColumnDescriptor.of(
              columns.size() + 1,
              column.name().getSimple(),
              CatalogTypes.asBuiltIn(column.type()),
              !Objects.equals(column.nullable(), false)));
      constraints.addAll(column.constraints());
    }
    List<Integer> key = List.of();
    List<ForeignKey> references = new ArrayList<>();
    for (TableConstraint constraint : constraints) {
      require(constraint.name() == null, constraint);
      switch (constraint) {
        case TableConstraint.PrimaryKey primary when primary.include().isEmpty() ->
            key = ids(columns, primary.columns());
        case TableConstraint.Reference reference when reference.referencedColumns().isEmpty() ->
            references.add(foreignKey(name, columns, reference));
        default -> require(false, constraint);
      }
    }
    if (key.isEmpty()) {
      key = List.of(columns.size() + 1);
      columns.add(
          ColumnDescriptor.of(key.getFirst(), "rowid", SqlType.INT8, false).withHidden(true));
    }
    key.forEach(id -> columns.set(id - 1, columns.get(id - 1).withNullable(false)));
    IndexDescriptor primary =
        new IndexDescriptor(
            1,
            nextId++,
            name + "_pkey",
            true,
            key.stream().map(IndexColumn::ascending).toList(),
            List.of(),
            SchemaState.PUBLIC,
            true,
            null);
    catalog =
        catalog.with(
            TableDescriptor.table(
                    nextId++, DATABASE, SCHEMA, name, columns, primary, Owner.named(OWNER))
                .withForeignKeys(references));
  }

  private ForeignKey foreignKey(
      String table, List<ColumnDescriptor> columns, TableConstraint.Reference reference) {
    TableDescriptor parent = table(reference.table().getSimple());
    return new ForeignKey(
        nextId++,
        table + "_" + reference.columns().getFirst().getSimple() + "_fkey",
        ids(columns, reference.columns()),
        parent.id(),
        parent.primary().columnIds(),
        reference.onDelete(),
        reference.onUpdate(),
        reference.matchFull(),
        reference.timing(),
        true,
        ids(columns, reference.setOnDelete()));
  }

  private void createIndex(Ddl.CreateIndex create) {
    boolean hash = create.method().equals("hash");
    require(hash || Set.of("", "btree").contains(create.method()), create);
    require(create.options().isEmpty(), create);
    String name = create.table().getSimple();
    List<IndexColumn> keys = new ArrayList<>();
    if (hash) {
      List<String> texts = create.elements().stream().map(it -> it.expression().sql()).toList();
      keys.add(IndexColumn.ascending(hidden(name, HashSharding.expression(Shards.COUNT, texts))));
    }
    for (Statement.IndexElement element : create.elements()) {
      SqlIdentifier column = element.column();
      int id =
          column == null
              ? hidden(name, element.expression().sql())
              : id(table(name).columns(), column);
      keys.add(new IndexColumn(id, element.descending(), element.nullsFirst()));
    }
    Statement.Expression where = create.where();
    int condition = where == null ? 0 : hidden(name, where.sql());
    TableDescriptor table = table(name);
    catalog =
        catalog.with(
            table.withIndex(
                new IndexDescriptor(
                    table.nextIndexId(),
                    nextId++,
                    Objects.requireNonNull(create.name(), "an index needs a name").getSimple(),
                    create.unique(),
                    keys,
                    ids(table.columns(), create.include()),
                    SchemaState.PUBLIC,
                    false,
                    where == null ? null : where.sql(),
                    condition,
                    false,
                    ForeignKey.Timing.NOT_DEFERRABLE,
                    create.nullsNotDistinct(),
                    null,
                    false,
                    List.of())));
  }

  /// Adds the hidden column that holds an index's expression, shard or predicate; its id.
  private int hidden(String tableName, String sql) {
    TableDescriptor table = table(tableName);
    int id = table.nextColumnId();
    SqlType type =
        new Binder(context(), Clusters.create())
            .expression(SqlParser.parseExpression(sql).node(), Clause.INDEX, table, null)
            .columns()
            .getFirst()
            .type();
    List<ColumnDescriptor> columns = new ArrayList<>(table.columns());
    columns.add(
        ColumnDescriptor.of(id, "........expression." + id + "........", type, true)
            .withDefault(sql)
            .withFilling(ColumnDescriptor.Filling.GENERATED)
            .withHidden(true));
    catalog = catalog.with(table.withColumns(columns));
    return id;
  }

  private static List<Integer> ids(List<ColumnDescriptor> columns, List<SqlIdentifier> names) {
    return names.stream().map(name -> id(columns, name)).toList();
  }

  private static int id(List<ColumnDescriptor> columns, SqlIdentifier name) {
    return columns.stream()
        .filter(column -> column.name().equals(name.getSimple()))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no column " + name))
        .id();
  }

  private static void require(boolean supported, Object definition) {
    if (!supported) {
      throw new IllegalArgumentException("scripts cannot define " + definition);
    }
  }
}
