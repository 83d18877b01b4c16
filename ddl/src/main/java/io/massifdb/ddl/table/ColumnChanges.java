package io.massifdb.ddl.table;

import static io.massifdb.ddl.DdlContext.column;
import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ConstantDefaults;
import io.massifdb.ddl.column.GeneratedColumnRules;
import io.massifdb.ddl.column.RowConstants;
import io.massifdb.ddl.declaration.ColumnDeclarations;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.ddl.sequence.Sequences;
import io.massifdb.ddl.type.Domains;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.DomainType;
import io.massifdb.sqlfrontend.bind.expression.SystemColumns;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.ColumnDefinition;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Implements ADD, DROP and RENAME COLUMN, and ALTER COLUMN for defaults and NOT NULL.
public final class ColumnChanges {
  private ColumnChanges() {}

  public static SchemaChange add(
      TableDescriptor table, AlterAction.AddColumn add, DdlContext context) {
    ColumnDefinition definition = add.column();
    String name = last(definition.name());
    if (table.column(name).isPresent()) {
      String text = "column \"%s\" of relation \"%s\" already exists".formatted(name, table.name());
      if (add.ifNotExists()) {
        return SchemaChange.nothing(context.catalog(), "42701", text + ", skipping");
      }
      throw new SqlException(SqlState.DUPLICATE_COLUMN, text);
    }
    SystemColumns.requireOtherName(name);
    ColumnDescriptor column = TableDefinition.column(definition, table.nextColumnId());
    CatalogSnapshot catalog = context.catalog();
    if (definition.serial()) {
      SchemaDescriptor schema = catalog.schema(table.schemaId()).orElseThrow();
      SequenceDescriptor sequence =
          Sequences.ofColumn(
              definition,
              schema,
              context.freeName(schema.id(), table.name(), List.of(name), "seq", List.of()),
              table.id(),
              column.id(),
              context);
      catalog = catalog.with(sequence);
      column = column.withDefault(Sequences.nextValue(sequence)).withOwnedSequence(sequence.id());
    }
    List<ColumnDescriptor> columns = new ArrayList<>(table.columns());
    columns.add(column);
    GeneratedColumnRules.check(column, columns);
    TableDescriptor changed =
        ColumnDeclarations.ofNew(table.withColumns(columns), definition)
            .withVersion(table.version() + 1);
    SchemaChange change =
        SchemaChange.of(RowConstants.widened(changed, catalog.with(changed), context));
    change = withValues(change, table, column, context);
    DomainType domain = column.type().domain();
    // With a constant for all rows, the table need not stay locked for a scan.
    boolean hasConstant =
        change.catalog().table(table.id()).orElseThrow().column(column.id()).missing() != null;
    if (!hasConstant && (!column.nullable() || (domain != null && domain.notNull()))) {
      change = change.with(notNullCheck(changed, column));
    }
    for (TableConstraint constraint : definition.constraints()) {
      DdlContext next = context.with(change.catalog());
      change =
          change.then(
              ConstraintChanges.add(
                  next.catalog().table(table.id()).orElseThrow(), constraint, false, next));
    }
    return change;
  }

  /// Gives existing rows their value in a new column. A default that is the same for all rows is
  /// stored in the column's descriptor. No row is then rewritten, and it also covers rows that
  /// transactions without the column write meanwhile. Other defaults are computed row by row.
  private static SchemaChange withValues(
      SchemaChange change, TableDescriptor table, ColumnDescriptor column, DdlContext context) {
    DomainType domain = column.type().domain();
    String sql =
        column.defaultSql() == null && domain != null ? domain.defaultSql() : column.defaultSql();
    if (sql == null) {
      return domain == null || domain.checks().isEmpty() || domain.notNull()
          ? change
          : change.with(nullCheck(table, column, domain, change.catalog()));
    }
    if (column.isComputedOnRead()) {
      return change;
    }
    String name = Names.quoted(column.name());
    if (column.isGenerated()) {
      return change.with(
          new SchemaChange.NewDefault(
              table.id(), column.name(), name + " IS DISTINCT FROM (" + sql + ")"));
    }
    if (ConstantDefaults.fitsDescriptor(column.type())
        && ConstantDefaults.isOneValue(SqlParser.parseExpression(sql).node(), context)) {
      String missing = ConstantDefaults.value(sql, column.type(), context);
      TableDescriptor changed = change.catalog().table(table.id()).orElseThrow();
      return SchemaChange.of(
          change.catalog().with(changed.withColumn(column.id(), it -> it.withMissing(missing))));
    }
    return change.with(new SchemaChange.NewDefault(table.id(), column.name(), name + " IS NULL"));
  }

  /// Existing rows get NULL, which a check of the domain may refuse.
  private static SchemaChange.NewCheck nullCheck(
      TableDescriptor table, ColumnDescriptor column, DomainType domain, CatalogSnapshot catalog) {
    String violated =
        domain.checks().stream()
            .map(it -> Domains.violation(column, it, catalog))
            .collect(Collectors.joining(" OR "));
    return new SchemaChange.NewCheck(
        table.id(),
        violated,
        _ ->
            new SqlException(
                SqlState.CHECK_VIOLATION,
                "value for domain " + domain.name() + " violates a check constraint"),
        null,
        domain.oid());
  }

  public static SchemaChange.NewCheck notNullCheck(TableDescriptor table, ColumnDescriptor column) {
    return new SchemaChange.NewCheck(
        table.id(),
        // IS NULL would look into the fields of a composite value.
        Names.quoted(column.name())
            + (column.type().base().row() == null ? " IS NULL" : " IS NOT DISTINCT FROM NULL"),
        holder ->
            new SqlException(
                SqlState.NOT_NULL_VIOLATION,
                "column \"%s\" of relation \"%s\" contains null values"
                    .formatted(column.name(), holder.name())));
  }

  public static SchemaChange rename(
      TableDescriptor table, SqlIdentifier column, String newName, DdlContext context) {
    SchemaChange change =
        change(
            IndexColumnNames.beforeRename(table, column(table, column).id(), context)
                .withCommentMoved("column", last(column), newName),
            column,
            it -> it.withName(newName),
            context);
    if (table.column(newName).isPresent()) {
      throw new SqlException(
          SqlState.DUPLICATE_COLUMN,
          "column \"%s\" of relation \"%s\" already exists".formatted(newName, table.name()));
    }
    if (!table.isView()) {
      SystemColumns.requireOtherName(newName);
    }
    for (Definition view : Dependents.brokenBy(change.catalog(), table.id(), context)) {
      // A view refers by name to the fields of a whole row that comes from a sub-query.
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "column \"%s\" cannot be renamed because of how view %s reads it"
              .formatted(last(column), view.owner().name()));
    }
    return change;
  }

  public static SchemaChange setDefault(
      TableDescriptor table,
      SqlIdentifier name,
      Statement.@Nullable Expression value,
      DdlContext context) {
    ColumnDescriptor column = column(table, name);
    if (column.filling() != ColumnDescriptor.Filling.DEFAULT) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "column \"%s\" of relation \"%s\" is %s column"
              .formatted(
                  column.name(),
                  table.name(),
                  column.isGenerated() ? "a generated" : "an identity"));
    }
    return change(table, name, it -> it.withDefault(value == null ? null : value.sql()), context);
  }

  public static SchemaChange setNotNull(
      TableDescriptor table, SqlIdentifier name, boolean notNull, DdlContext context) {
    ColumnDescriptor column = column(table, name);
    boolean key = table.primaryKey().filter(it -> it.columnIds().contains(column.id())).isPresent();
    if (!notNull && key) {
      throw new SqlException(
          SqlState.INVALID_TABLE_DEFINITION,
          "column \"" + column.name() + "\" is in a primary key");
    }
    if (!notNull && column.filling().isIdentity()) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "column \"%s\" of relation \"%s\" is an identity column"
              .formatted(column.name(), table.name()));
    }
    SchemaChange stored = change(table, name, it -> it.withNullable(!notNull), context);
    return notNull && column.nullable() ? stored.with(notNullCheck(table, column)) : stored;
  }

  private static SchemaChange change(
      TableDescriptor table,
      SqlIdentifier name,
      UnaryOperator<ColumnDescriptor> change,
      DdlContext context) {
    return context.store(table.withColumn(column(table, name).id(), change));
  }
}
