package io.massifdb.ddl.inheritance;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Inheritance;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.table.ColumnChanges;
import io.massifdb.ddl.table.ConstraintChanges;
import io.massifdb.ddl.table.NotNullConstraints;
import io.massifdb.ddl.table.ParentLikeness;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Makes one child follow the CHECK and NOT NULL constraints of one parent. Each table has its own
/// copy of a constraint, and checks its own rows.
final class InheritedConstraints {
  private final TableDescriptor parent;
  private final DdlContext context;
  private final List<SchemaChange.Effect> effects = new ArrayList<>();
  private TableDescriptor table;

  private InheritedConstraints(long tableId, TableDescriptor parent, DdlContext context) {
    this.table = context.catalog().table(tableId).orElseThrow();
    this.parent = handedDown(parent);
    this.context = context;
  }

  /// The table without the constraints that are NO INHERIT.
  static TableDescriptor handedDown(TableDescriptor table) {
    return table
        .withChecks(Each.filter(table.checks(), it -> !it.noInherit()))
        .withColumns(
            Each.map(
                table.columns(),
                it ->
                    it.notNull() != null && it.notNull().noInherit() ? it.withNullable(true) : it));
  }

  /// A new table has no rows, so its constraints are valid even if the parent's are not.
  static SchemaChange ofNew(long tableId, TableDescriptor parent, DdlContext context) {
    InheritedConstraints child = new InheritedConstraints(tableId, parent, context);
    for (CheckConstraint check : child.parent.checks()) {
      child.gainAtCreation(check.withValidated(true));
    }
    for (ColumnDescriptor column : child.table.visibleColumns()) {
      if (InheritanceTree.handsDownNotNull(parent, column.name())
          && column.notNull() != null
          && column.notNull().noInherit()) {
        throw new SqlException(
                SqlState.DATATYPE_MISMATCH,
                "cannot define not-null constraint with NO INHERIT on column \""
                    + column.name()
                    + "\"")
            .withDetail("The column has an inherited not-null constraint.");
      }
    }
    child.gainNotNulls(child.parent);
    TableDescriptor table =
        child.table.withColumns(
            Each.map(child.table.columns(), it -> it.rejectsNull() ? it.withNullable(false) : it));
    return new SchemaChange(
        context.catalog().with(table),
        Each.filter(child.effects, SchemaChange.Notice.class::isInstance));
  }

  private void gainAtCreation(CheckConstraint check) {
    CheckConstraint present = check(table, check.name());
    if (present == null || !table.inheritance().checks().contains(check.name())) {
      gain(check);
    } else if (!ParentLikeness.isSameCheck(parent, check, table, present, context)) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "check constraint name \""
              + check.name()
              + "\" appears multiple times but with different expressions");
    } else if (check.enforced()) {
      replace(present.withEnforced(true).withValidated(true));
    }
  }

  /// Passes on what an action of ALTER TABLE has done to the parent.
  ///
  /// @param keeps whether the child keeps, as its own, what the parent has lost
  static SchemaChange follow(
      long tableId,
      TableDescriptor oldParent,
      TableDescriptor parent,
      boolean keeps,
      DdlContext context) {
    InheritedConstraints child = new InheritedConstraints(tableId, parent, context);
    TableDescriptor before = child.table;
    TableDescriptor old = handedDown(oldParent);
    if (keeps) {
      child.adoptLost(old);
    } else {
      child.dropOrphans(old);
    }
    for (CheckConstraint check : child.parent.checks()) {
      CheckConstraint was = check(old, check.name());
      CheckConstraint own = check(child.table, check.name());
      if (was == null) {
        child.gain(check);
      } else if (check.validated() && !was.validated() && own != null && !own.validated()) {
        child.replace(own.withValidated(true));
        child.effects.add(ConstraintChanges.violations(child.table, own));
      }
    }
    child.gainNotNulls(old);
    return new SchemaChange(
        child.table.equals(before) ? context.catalog() : context.store(child.table).catalog(),
        child.effects);
  }

  /// As in PostgreSQL, a constraint becomes the table's own even if another parent still has it.
  private void adoptLost(TableDescriptor oldParent) {
    for (String name : table.inheritance().checks()) {
      if (InheritanceTree.handsDownCheck(oldParent, name)
          && !InheritanceTree.handsDownCheck(parent, name)) {
        table = table.inheriting(it -> it.withCheck(name, false));
      }
    }
    for (String name : table.inheritance().notNulls()) {
      if (InheritanceTree.handsDownNotNull(oldParent, name)
          && !InheritanceTree.handsDownNotNull(parent, name)) {
        table = table.inheriting(it -> it.withNotNull(name, false));
      }
    }
  }

  private void dropOrphans(TableDescriptor oldParent) {
    Inheritance marked = table.inheritance();
    Inheritance kept = InheritanceTree.withOrphansAdopted(context.catalog(), table).inheritance();
    table =
        table.withChecks(
            Each.filter(
                table.checks(),
                it -> !marked.checks().contains(it.name()) || kept.checks().contains(it.name())));
    for (String name : marked.notNulls()) {
      if (!kept.notNulls().contains(name) && InheritanceTree.handsDownNotNull(oldParent, name)) {
        SqlIdentifier column = new SqlIdentifier(name, SqlParserPos.ZERO);
        table =
            ColumnChanges.setNotNull(table, column, false, context)
                .catalog()
                .table(table.id())
                .orElseThrow();
      }
    }
  }

  private void gain(CheckConstraint check) {
    CheckConstraint present = check(table, check.name());
    if (present == null
        ? table.hasConstraint(check.name())
        : !ParentLikeness.isSameCheck(parent, check, table, present, context)) {
      throw ConstraintChanges.duplicate(table, check.name());
    }
    if (present != null) {
      effects.add(merged(check, present, table));
      return;
    }
    String text = PartitionTree.text(parent, check.expressionSql(), table);
    CheckConstraint copy = check.withExpression(text, StoredText.ownColumns(text));
    table =
        table
            .withChecks(Stream.concat(table.checks().stream(), Stream.of(copy)).toList())
            .inheriting(it -> it.withCheck(check.name(), true));
    if (copy.validated()) {
      effects.add(ConstraintChanges.violations(table, copy));
    }
  }

  /// Checks that the table's own constraint promises all that the inherited one of the same name
  /// and expression does.
  static SchemaChange.Notice merged(
      CheckConstraint inherited, CheckConstraint own, TableDescriptor table) {
    String weakness =
        own.noInherit()
            ? "non-inherited"
            : inherited.enforced() && !own.enforced()
                ? "NOT ENFORCED"
                : inherited.validated() && !own.validated() ? "NOT VALID" : null;
    if (weakness != null) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "constraint \"%s\" conflicts with %s constraint on relation \"%s\""
              .formatted(own.name(), weakness, table.name()));
    }
    return new SchemaChange.Notice(
        "00000", "merging constraint \"" + own.name() + "\" with inherited definition");
  }

  private void gainNotNulls(TableDescriptor oldParent) {
    TableDescriptor before = table;
    table = NotNullConstraints.inherited(table, oldParent, parent, context);
    for (ColumnDescriptor was : before.visibleColumns()) {
      ColumnDescriptor column = table.column(was.id());
      if (column.rejectsNull() && !was.rejectsNull()) {
        table = table.inheriting(it -> it.withNotNull(column.name(), true));
      }
      if (was.nullable() && !column.nullable()) {
        effects.add(ColumnChanges.notNullCheck(table, column));
      }
    }
    NotNullConstraints.requireInheritable(table, context.catalog());
  }

  private void replace(CheckConstraint check) {
    table =
        table.withChecks(
            Each.map(table.checks(), it -> it.name().equals(check.name()) ? check : it));
  }

  static @Nullable CheckConstraint check(TableDescriptor table, String name) {
    return table.checks().stream().filter(it -> it.name().equals(name)).findFirst().orElse(null);
  }
}
