package io.massifdb.ddl.table;

import static io.massifdb.ddl.DdlContext.column;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.ddl.column.GeneratedColumnRules;
import io.massifdb.ddl.declaration.ColumnDeclarations;
import io.massifdb.ddl.declaration.IndexDeclarations;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.ddl.index.IndexMethods;
import io.massifdb.ddl.sequence.Sequences;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Implements ALTER COLUMN ... TYPE. If the new type can read the old bytes (a longer varchar, or
/// varchar to text), only the descriptor changes. Otherwise a new column takes the old one's name
/// and place, its values are computed from the old ones, and its indexes are rebuilt.
public final class ColumnTypeChange {
  private ColumnTypeChange() {}

  public static SchemaChange change(
      TableDescriptor table, AlterAction.SetType set, DdlContext context) {
    SchemaChange change =
        retype(
            IndexColumnNames.beforeRetype(table, column(table, set.column()).id(), context),
            new AlterAction.SetType(set.column(), set.type().plain(), set.using()),
            changesExpressions(table, set),
            context);
    TableDescriptor changed = change.catalog().table(table.id()).orElseThrow();
    ColumnDescriptor column = column(changed, set.column());
    ColumnDescriptor declared = column.withDeclaredType(set.type());
    TableDescriptor settled =
        IndexDeclarations.retyped(
            ColumnDeclarations.retyped(changed, column(table, set.column()).id(), column.id()),
            table);
    if (!declared.codePointCollation().equals(column.codePointCollation())) {
      settled = settled.withColumn(column.id(), _ -> declared);
    }
    return settled.equals(changed)
        ? change
        : change.then(context.with(change.catalog()).store(settled));
  }

  /// USING reads the row as it was before the statement, and the columns that the statement adds.
  public static void requireBindable(
      Statement.Expression using, TableDescriptor table, DdlContext before, DdlContext now) {
    try {
      before
          .deparser()
          .requireBindable(using.sql(), before.catalog().table(table.id()).orElseThrow());
    } catch (SqlException e) {
      if (!e.state().equals(SqlState.UNDEFINED_COLUMN)) {
        throw e;
      }
      now.deparser().requireBindable(using.sql(), table);
    }
  }

  /// COLLATE "C" changes which characters count as letters, and so may change the results of index
  /// expressions and checks.
  private static boolean changesExpressions(TableDescriptor table, AlterAction.SetType set) {
    ColumnDescriptor column = column(table, set.column());
    return !column
            .withDeclaredType(set.type())
            .codePointCollation()
            .equals(column.codePointCollation())
        && (Each.any(table.columns(), it -> GeneratedColumnRules.reads(it, column))
            || Each.any(table.checks(), it -> it.columnIds().contains(column.id())));
  }

  private static SchemaChange retype(
      TableDescriptor table,
      AlterAction.SetType set,
      boolean changesExpressions,
      DdlContext context) {
    ColumnDescriptor column = column(table, set.column());
    if (column.isGenerated() && set.using() != null) {
      throw new SqlException(
          SqlState.INVALID_COLUMN_DEFINITION,
          "cannot specify USING when altering type of generated column");
    }
    if (Each.any(
        Dependents.ofColumn(table, column.id(), context.catalog()), Definition::isOfPolicy)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot alter type of a column used in a policy definition");
    }
    if (!Dependents.ofColumn(table, column.id(), context.catalog()).isEmpty()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot alter type of a column used by a view or rule");
    }
    if (!Dependents.triggersOf(table, column.id()).isEmpty()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot alter type of a column used in a trigger definition");
    }
    for (ColumnDescriptor other : table.columns()) {
      if (!other.hidden() && GeneratedColumnRules.reads(other, column)) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "cannot alter type of a column used by a generated column",
            "Column \"%s\" is used by generated column \"%s\"."
                .formatted(column.name(), other.name()),
            null);
      }
    }
    if (column.isComputedOnRead()) {
      return retypeVirtual(table, column, set.type(), context);
    }
    Statement.Expression using = set.using();
    boolean keepsValues = using == null && !changesExpressions;
    if (keepsValues && column.type().equals(set.type())) {
      return SchemaChange.of(context.catalog());
    }
    if (keepsValues && readsSameBytes(column.type(), set.type())) {
      return context.store(
          byName(table, column, context).withColumn(column.id(), it -> it.withType(set.type())));
    }
    if (using == null
        && !context
            .database()
            .casts()
            .during(() -> Casts.isAssignable(column.type(), set.type()))) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "column \"%s\" cannot be cast automatically to type %s"
              .formatted(column.name(), set.type().sqlName()),
          null,
          "You might need to specify \"USING %s::%s\"."
              .formatted(column.name(), set.type().sqlName()));
    }
    SchemaChange change =
        withSequences(
            replaced(table, column, set, context), table.id(), column, set.type(), context);
    TableDescriptor changed = change.catalog().table(table.id()).orElseThrow();
    requireCastableDefault(changed, column(changed, set.column()), context.with(change.catalog()));
    return change.then(
        SchemaChange.of(
            ForeignKeyDefinition.withColumnReplaced(
                change.catalog(), changed, column.id(), column(changed, set.column()).id())));
  }

  /// No row stores the column, so only its constraints can fail.
  private static SchemaChange retypeVirtual(
      TableDescriptor table, ColumnDescriptor column, SqlType type, DdlContext context) {
    SchemaChange change =
        context.store(
            byName(table, column, context).withColumn(column.id(), it -> it.withType(type)));
    TableDescriptor changed = change.catalog().table(table.id()).orElseThrow();
    requireCastableDefault(changed, changed.column(column.id()), context.with(change.catalog()));
    return change.then(
        GenerationChanges.ofVirtual(changed, column, context.with(change.catalog())));
  }

  private static void requireCastableDefault(
      TableDescriptor table, ColumnDescriptor column, DdlContext context) {
    String value = column.defaultSql();
    if (value != null
        && StoredText.isResolved(value)
        && !context.deparser().isValid(Definition.of(table, column.id()))) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "%s for column \"%s\" cannot be cast automatically to type %s"
              .formatted(
                  column.isGenerated() ? "generation expression" : "default",
                  column.name(),
                  column.type().displayName()));
    }
  }

  /// Turns the definitions that read the column back into text with names, to be resolved again
  /// with the new type. So a check keeps the casts that it showed, as in PostgreSQL.
  private static TableDescriptor byName(
      TableDescriptor table, ColumnDescriptor column, DdlContext context) {
    return (TableDescriptor)
        Definition.rewritten(
            table,
            it ->
                it.dependsOn(table.id(), column.id())
                    ? Definitions.byName(it, context)
                    : it.text());
  }

  private static boolean readsSameBytes(SqlType from, SqlType to) {
    if (!Objects.equals(from.collation(), to.collation())) {
      return false;
    }
    if (from.kind() == to.kind() && from.kind() == TypeKind.VARCHAR) {
      return to.precision() < 0 || (from.precision() >= 0 && to.precision() >= from.precision());
    }
    return (from.kind() == TypeKind.VARCHAR && to.kind() == TypeKind.TEXT)
        || (from.kind() == TypeKind.TEXT && to.kind() == TypeKind.VARCHAR && to.precision() < 0)
        || (from.kind() == TypeKind.NUMERIC
            && to.kind() == TypeKind.NUMERIC
            && (to.precision() < 0
                || (from.precision() >= 0
                    && to.scale() == from.scale()
                    && to.precision() >= from.precision())));
  }

  private static SchemaChange replaced(
      TableDescriptor old, ColumnDescriptor column, AlterAction.SetType set, DdlContext context) {
    TableDescriptor table =
        ExpressionColumns.madeVirtual(old, it -> GeneratedColumnRules.reads(it, column));

    boolean key = table.primary().columnIds().contains(column.id());
    Statement.Expression using = set.using();
    // A key column keeps its id, so its two types tell what a plain cast did to it.
    if (!key || using != null) {
      table = table.withRewrites(table.rewrites().withConversion(column.id()));
    }
    SchemaChange change =
        key
            ? KeyChange.type(old, byName(table, column, context), column, set, context)
            : withReplacementColumn(byName(table, column, context), column, set.type(), context)
                .with(
                    new SchemaChange.NewValue(
                        table.id(),
                        table.nextColumnId(),
                        column,
                        using == null ? Names.quoted(column.name()) : using.sql()));
    for (ColumnDescriptor other : table.columns()) {
      if (GeneratedColumnRules.reads(other, column)) {
        TableDescriptor changed = change.catalog().table(table.id()).orElseThrow();
        change =
            change.then(
                recomputed(
                    changed, changed.column(other.id()), key, context.with(change.catalog())));
      }
    }
    return change;
  }

  /// Recomputes one of the [ExpressionColumns] that read the column. Its type may change too.
  private static SchemaChange recomputed(
      TableDescriptor table,
      ColumnDescriptor expression,
      boolean rowsAreRewritten,
      DdlContext context) {

    SqlType type = context.typeOf(Objects.requireNonNull(expression.defaultSql()), table);
    TableDescriptor retyped = table.withColumn(expression.id(), it -> it.withType(type));
    if (rowsAreRewritten) {
      return context.store(retyped);
    }
    return expression.isVirtual()
        ? reindexed(retyped, expression.id(), expression.id(), context)
        : withReplacementColumn(table, expression, type, context)
            .with(new SchemaChange.NewDefault(table.id(), expression.name(), ""));
  }

  /// Replaces the column by one with the next id and the same name and place, also in grants,
  /// checks and indexes.
  private static SchemaChange withReplacementColumn(
      TableDescriptor table, ColumnDescriptor old, SqlType type, DdlContext context) {
    int newId = table.nextColumnId();
    List<ColumnDescriptor> columns = new ArrayList<>(table.columns());
    int place = columns.indexOf(old);
    columns.set(place, ExpressionColumns.dropped(old));
    // TableDescriptor.numberedColumns relies on this order.
    columns.add(place, old.withId(newId).withType(type).withMissing(null));
    return reindexed(
        table
            .withProperties(
                table
                    .properties()
                    .withPrivileges(
                        Each.map(
                            table.properties().privileges(), it -> moved(it, old.id(), newId))))
            .withColumns(columns)
            .withPrimary(table.primary().withColumnReplaced(old.id(), newId))
            .withChecks(
                table.checks().stream().map(check -> moved(check, old.id(), newId)).toList()),
        old.id(),
        newId,
        context);
  }

  /// Rebuilds the indexes on column `from` over column `to`, which may be the same.
  static SchemaChange reindexed(TableDescriptor table, int from, int to, DdlContext context) {
    SqlType type = table.column(to).type();
    List<IndexDescriptor> indexes = new ArrayList<>();
    int nextIndexId = table.nextIndexId();
    for (IndexDescriptor index : table.indexes()) {
      if (index.isTemporalKey() && index.columnIds().getLast() == from) {
        IndexMethods.requirePeriod(table.column(to).name(), type);
      }
      indexes.add(
          index.uses(from)
              ? moved(IndexMethods.retyped(index, from, type), nextIndexId++, from, to)
              : index);
    }
    SchemaChange change = context.store(table.withIndexes(indexes));
    for (int id = table.nextIndexId(); id < nextIndexId; id++) {
      change = change.with(new SchemaChange.NewIndex(table.id(), id));
    }
    return change;
  }

  /// Moves owned sequences to the column's new id. An identity's sequence also gets the new type.
  private static SchemaChange withSequences(
      SchemaChange replaced,
      long tableId,
      ColumnDescriptor column,
      SqlType type,
      DdlContext context) {
    int newId =
        replaced.catalog().table(tableId).orElseThrow().column(column.name()).orElse(column).id();
    SchemaChange change = replaced;
    for (SequenceDescriptor sequence : replaced.catalog().ownedSequences(tableId, column.id())) {
      SequenceDescriptor owned = newId == column.id() ? sequence : sequence.ownedBy(tableId, newId);
      change =
          change.then(
              column.filling().isIdentity() && column.ownedSequenceId() == sequence.id()
                  ? Sequences.alter(
                      owned, Ddl.SequenceOptions.ofType(type), context.with(change.catalog()))
                  : SchemaChange.of(change.catalog().with(owned)));
    }
    return change;
  }

  /// Adds checks of all converted values against the constraints that remain at the end of the
  /// statement.
  public static SchemaChange withConstraints(SchemaChange whole) {
    SchemaChange change = whole;
    for (SchemaChange.NewValue value : whole.newValues()) {
      change = withConstraints(change, value.tableId(), value.columnId());
    }
    for (SchemaChange.NewExpression value : whole.newExpressions()) {
      change = withConstraints(change, value.tableId(), value.columnId());
    }
    for (SchemaChange.Rewrite rewrite : whole.rewrites()) {
      for (int column : rewrite.values().keySet()) {
        change = withConstraints(change, rewrite.old().id(), column);
      }
    }
    return change;
  }

  private static SchemaChange withConstraints(SchemaChange replaced, long tableId, int columnId) {
    TableDescriptor table = replaced.catalog().table(tableId).orElseThrow();
    ColumnDescriptor column = table.column(columnId);
    SchemaChange change =
        column.nullable() ? replaced : replaced.with(ColumnChanges.notNullCheck(table, column));
    for (CheckConstraint check : table.checks()) {
      if (check.validated()
          && GenerationChanges.reads(check.expressionSql(), check.columnIds(), column)) {
        change = change.with(ConstraintChanges.violations(table, check));
      }
    }
    for (IndexDescriptor index : table.indexes()) {
      if (index.isDeferrableKey() && !index.excludes() && index.columnIds().contains(columnId)) {
        change = change.with(IndexDefinition.duplicates(table, index, change.catalog()));
      }
    }
    return change.then(ForeignKeyDefinition.revalidate(change.catalog(), table, columnId));
  }

  private static IndexDescriptor moved(IndexDescriptor index, int newId, int from, int to) {
    return index.withId(newId).withColumnReplaced(from, to).withState(SchemaState.DELETE_ONLY);
  }

  private static Privilege moved(Privilege grant, int from, int to) {
    return grant.columnId() == from
        ? new Privilege(grant.roleId(), grant.name(), to, grant.grantable(), grant.grantorId())
        : grant;
  }

  private static CheckConstraint moved(CheckConstraint check, int from, int to) {
    return check.withExpression(
        check.expressionSql(), Each.map(check.columnIds(), id -> id == from ? to : id));
  }
}
