package io.massifdb.ddl.partition;

import static io.massifdb.ddl.DdlContext.last;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ColumnTypes;
import io.massifdb.ddl.column.DefaultCollations;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.column.GeneratedColumnRules;
import io.massifdb.ddl.declaration.IndexDeclarations;
import io.massifdb.ddl.declaration.TableDeclarations;
import io.massifdb.ddl.index.OrderedClasses;
import io.massifdb.ddl.table.TableDefinition;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.hash.PartitionHash;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.TableLike.Including;
import io.massifdb.sqlfrontend.tree.PartitionClauses;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;

/// CREATE TABLE with PARTITION BY or PARTITION OF.
public final class PartitionedTables {
  private static final int KEY_COLUMNS_MAX = 32;

  private PartitionedTables() {}

  public static SchemaChange create(Ddl.CreateTable written, DdlContext context) {

    PartitionClauses.Of of = written.partitions().of();
    TableDescriptor parent = of == null ? null : parent(of.parent(), context);
    SchemaChange change =
        TableDefinition.create(
            ColumnTypes.resolved(of == null ? written : like(written, of.parent()), context),
            written.partitions().by() != null,
            context);
    TableDescriptor table =
        change.catalog().tablesChangedSince(context.catalog()).stream()
            .filter(it -> context.catalog().table(it.id()).isEmpty())
            .findFirst()
            .orElse(null);
    if (table == null) {
      return change; // IF NOT EXISTS
    }
    PartitionClauses.By by = written.partitions().by();
    if (by != null) {
      table = withClasses(partitioned(table, by, context.with(change.catalog())), by);
    }
    if (of != null) {
      table = withOptions(table, written.columns());
    }
    change = change.then(SchemaChange.of(change.catalog().with(table)));
    if (of != null && parent != null) {
      change =
          change.then(
              Attachments.ofNew(parent.id(), table, of.bound(), context.with(change.catalog())));
    }
    return TableDeclarations.withOwnParameters(change, written.options(), context);
  }

  private static TableDescriptor parent(SqlIdentifier name, DdlContext context) {
    TableDescriptor parent = context.table(name);
    context.requireOwner(parent);
    if (!parent.isPartitioned()) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION, "\"" + parent.name() + "\" is not partitioned");
    }
    return parent;
  }

  /// A partition begins as a copy of its parent.
  private static Ddl.CreateTable like(Ddl.CreateTable written, SqlIdentifier parent) {
    Ddl.TableLike like =
        new Ddl.TableLike(
            parent,
            0,
            Set.of(
                Including.CONSTRAINTS,
                Including.DEFAULTS,
                Including.GENERATED,
                Including.INDEXES,
                Including.STORAGE,
                Including.COMPRESSION),
            /* ofParent= */ true);
    return new Ddl.CreateTable(
        written.name(),
        written.ifNotExists(),
        written.temporary(),
        written.onCommit(),
        List.of(),
        written.constraints(),
        List.of(like),
        written.options());
  }

  private static TableDescriptor withOptions(
      TableDescriptor table, List<Ddl.ColumnDefinition> options) {
    TableDescriptor result = table;
    for (Ddl.ColumnDefinition option : options) {
      int id = column(table, option.name(), "").id();
      if (option.filling().isIdentity()) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "identity columns are not supported on partitions");
      }
      GeneratedColumnRules.requireInheritable(table.column(id), option);
      Statement.Expression value = option.defaultValue();
      result =
          result.withColumn(
              id,
              it ->
                  it.withNullable(it.nullable() && !Boolean.FALSE.equals(option.nullable()))
                      .withDefault(value == null ? it.defaultSql() : value.sql()));
      GeneratedColumnRules.check(result.column(id), result.columns());
    }
    return result;
  }

  private static ColumnDescriptor column(TableDescriptor table, SqlIdentifier name, String use) {
    return table
        .column(last(name))
        .filter(it -> !it.hidden())
        .orElseThrow(() ->
            new SqlException(
                SqlState.UNDEFINED_COLUMN,
                "column \"" + last(name) + "\" " + use + "does not exist"));
  }

  private static TableDescriptor partitioned(
      TableDescriptor plain, PartitionClauses.By by, DdlContext context) {
    if (by.keys().size() > KEY_COLUMNS_MAX) {
      throw new SqlException(
          SqlState.TOO_MANY_COLUMNS,
          "cannot partition using more than " + KEY_COLUMNS_MAX + " columns");
    }
    if (by.strategy() == Partitioning.Strategy.LIST && by.keys().size() > 1) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "cannot use \"list\" partition strategy with more than one column");
    }
    TableDescriptor table = plain;
    List<Integer> key = new ArrayList<>();
    for (Statement.IndexElement element : by.keys()) {
      if (element.descending() || element.nullsFirst()) {
        throw new SqlException(SqlState.SYNTAX_ERROR, "a partition key has no sort order");
      }
      SqlIdentifier named = element.column();
      if (named == null) {
        ExpressionColumns.Added added =
            ExpressionColumns.addForPartitionKey(table, element.expression().sql(), context);
        table = added.table();
        key.add(added.column().id());
      } else {
        key.add(column(table, named, "named in partition key ").id());
      }
      requireUsable(table, table.column(key.getLast()), by.strategy());
      boolean ordered = by.strategy() == Partitioning.Strategy.RANGE;
      OrderedClasses.requireNoEffect(element, table.column(key.getLast()).type(), ordered);
      if (ordered) {
        DefaultCollations.requireStoredOrder(element, table.column(key.getLast()), context);
      }
    }
    List<ColumnDescriptor> columns = new ArrayList<>(table.columns());
    columns.add(
        ColumnDescriptor.of(table.nextColumnId(), Partitioning.TABLE_OID, SqlType.OID, true)
            .withHidden(true));
    columns.add(
        ColumnDescriptor.of(table.nextColumnId() + 1, Partitioning.ROW_ID, SqlType.INT8, true)
            .withHidden(true));
    return table
        .withColumns(columns)
        .withPartitioning(table.partitioning().withKey(by.strategy(), key));
  }

  private static TableDescriptor withClasses(TableDescriptor table, PartitionClauses.By by) {
    TableDescriptor result = table;
    for (int i = 0; i < by.keys().size(); i++) {
      int place = i;
      SqlType type = table.column(table.partitioning().keyColumnIds().get(place)).type();
      String name =
          IndexDeclarations.orderedClass(
              AccessMethods.of(by.strategy()), by.keys().get(place), type);
      result = result.declaring(it -> it.withPartitionClass(place, name));
    }
    return result;
  }

  private static void requireUsable(
      TableDescriptor table, ColumnDescriptor key, Partitioning.Strategy strategy) {
    List<Integer> read = columnsOf(key);
    if (read.isEmpty()) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION, "cannot use constant expression as partition key");
    }
    if (Each.any(read, id -> table.column(id).isGenerated())) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION, "cannot use generated column in partition key");
    }
    ColumnTypes.requireKeyType(key);
    if (strategy == Partitioning.Strategy.HASH && !PartitionHash.accepts(key.type())) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "hash partitioning by type " + key.type().sqlName() + " is not supported");
    }
  }

  /// Returns the ids of the visible columns that one element of a partition key reads.
  static List<Integer> columnsOf(ColumnDescriptor key) {
    return key.hidden()
        ? StoredText.ownColumns(requireNonNull(key.defaultSql()))
        : List.of(key.id());
  }
}
