package io.massifdb.ddl.table;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.column.GeneratedColumnRules;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;

/// What a table must have of another to become its partition or to inherit from it.
public final class ParentLikeness {
  private ParentLikeness() {}

  /// Requires the parent's columns and constraints.
  public static void require(TableDescriptor parent, TableDescriptor table, DdlContext context) {
    for (ColumnDescriptor wanted : parent.visibleColumns()) {
      requireColumn(
          wanted,
          table,
          InheritanceTree.column(table, wanted.name())
              .orElseThrow(
                  () -> mismatch("child table is missing column \"" + wanted.name() + "\"")));
    }
    requireChecks(parent, table, context);
  }

  public static void requireColumn(
      ColumnDescriptor wanted, TableDescriptor table, ColumnDescriptor column) {
    if (!column.type().equals(wanted.type())) {
      boolean collation =
          column.type().isCollatable() && column.type().sqlName().equals(wanted.type().sqlName());
      throw new SqlException(
          collation ? SqlState.COLLATION_MISMATCH : SqlState.DATATYPE_MISMATCH,
          "child table \"%s\" has different %s for column \"%s\""
              .formatted(table.name(), collation ? "collation" : "type", column.name()));
    }
    NotNullConstraints.requireAttachable(table, column, wanted);
    if (wanted.isGenerated() && !column.isGenerated()) {
      throw mismatch("column \"" + column.name() + "\" in child table must be a generated column");
    }
    if (wanted.isGenerated() != column.isGenerated()
        || wanted.isComputedOnRead() != column.isComputedOnRead()) {
      throw wanted.isGenerated()
          ? GeneratedColumnRules.otherKind(SqlState.DATATYPE_MISMATCH, wanted)
          : mismatch(
              "column \"" + column.name() + "\" in child table must not be a generated column");
    }
  }

  /// Stored texts can differ in explicit casts, which LIKE and dumps add. So the printed texts,
  /// which show all casts, are compared too.
  public static boolean isSameCheck(
      TableDescriptor parent,
      CheckConstraint wanted,
      TableDescriptor table,
      CheckConstraint check,
      DdlContext context) {
    String inherited = PartitionTree.text(parent, wanted.expressionSql(), table);
    Definition own =
        new Definition(
            table, Definition.Kind.CHECK, table.checks().indexOf(check), check.expressionSql());
    return own.text().equals(inherited)
        || Definitions.byName(own, context)
            .equals(Definitions.byName(own.withText(inherited), context));
  }

  private static void requireChecks(
      TableDescriptor parent, TableDescriptor table, DdlContext context) {
    for (CheckConstraint wanted : parent.checks()) {
      CheckConstraint check =
          table.checks().stream()
              .filter(it -> it.name().equals(wanted.name()))
              .findFirst()
              .orElseThrow(
                  () -> mismatch("child table is missing constraint \"" + wanted.name() + "\""));
      if (!isSameCheck(parent, wanted, table, check, context)) {
        throw mismatch(
            "child table \"%s\" has different definition for check constraint \"%s\""
                .formatted(table.name(), check.name()));
      }
      if (check.noInherit()) {
        throw new SqlException(
            SqlState.INVALID_OBJECT_DEFINITION,
            "constraint \"%s\" conflicts with non-inherited constraint on child table \"%s\""
                .formatted(check.name(), table.name()));
      }
      requireAsEnforced(wanted, table, check);
      if (wanted.validated() && !check.validated()) {
        throw new SqlException(
            SqlState.INVALID_OBJECT_DEFINITION,
            "constraint \"%s\" conflicts with NOT VALID constraint on child table \"%s\""
                .formatted(check.name(), table.name()));
      }
    }
  }

  public static void requireAsEnforced(
      CheckConstraint wanted, TableDescriptor table, CheckConstraint check) {
    if (wanted.enforced() && !check.enforced()) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "constraint \"%s\" conflicts with NOT ENFORCED constraint on child table \"%s\""
              .formatted(check.name(), table.name()));
    }
  }

  private static SqlException mismatch(String message) {
    return new SqlException(SqlState.DATATYPE_MISMATCH, message);
  }
}
