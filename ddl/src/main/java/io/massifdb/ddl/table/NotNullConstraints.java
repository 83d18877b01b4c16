package io.massifdb.ddl.table;

import static io.massifdb.ddl.DdlContext.column;
import static io.massifdb.ddl.DdlContext.last;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.NotNullConstraint;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;

/// Declares, copies and alters the NOT NULL constraints of tables. [NotNullUpkeep] keeps their
/// names apart from those of other constraints.
public final class NotNullConstraints {
  private NotNullConstraints() {}

  /// Applies a declaration of the statement that creates the column.
  static ColumnDescriptor declared(ColumnDescriptor column, TableConstraint.NotNull given) {
    NotNullConstraint wanted = of(given);
    NotNullConstraint present = column.notNull();
    if (present != null
        && present.noInherit() != wanted.noInherit()
        && !present.equals(NotNullConstraint.UNNAMED)) {
      throw conflictingInheritance(column.name());
    }
    if (present == null || !present.isNamed()) {
      return column.withNotNull(wanted, true);
    }
    if (wanted.isNamed() && !wanted.name().equals(present.name())) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "conflicting not-null constraint names \"%s\" and \"%s\""
              .formatted(present.name(), wanted.name()));
    }

    return column;
  }

  static SqlException conflictingInheritance(String column) {
    return new SqlException(
        SqlState.SYNTAX_ERROR,
        "conflicting NO INHERIT declaration for not-null constraint on column \"" + column + "\"");
  }

  private static NotNullConstraint of(TableConstraint.NotNull given) {
    SqlIdentifier name = given.name();
    return new NotNullConstraint(
        name == null ? "" : last(name), given.noInherit(), given.standalone());
  }

  static SchemaChange add(
      TableDescriptor table, TableConstraint.NotNull given, boolean notValid, DdlContext context) {
    ColumnDescriptor column = column(table, given.column());
    if (table.isMaterializedView()) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "\"" + table.name() + "\" is not a table");
    }
    if (!given.standalone()) {
      // ADD COLUMN has already arranged for the check of the rows.
      return context.store(table.withColumn(column.id(), it -> declared(it, given)));
    }
    NotNullConstraint wanted = of(given);
    if (column.rejectsNull()) {
      requireAlike(table, column, wanted, notValid);
      return SchemaChange.of(context.catalog());
    }
    if (table.hasConstraint(wanted.name())
        || NotNullNames.column(table, wanted.name()).isPresent()) {
      throw ConstraintChanges.duplicate(table, wanted.name());
    }
    SchemaChange stored =
        context.store(table.withColumn(column.id(), it -> it.withNotNull(wanted, !notValid)));
    return notValid ? stored : stored.with(ColumnChanges.notNullCheck(table, column));
  }

  /// A column has one such constraint at most, so adding another may only repeat it.
  private static void requireAlike(
      TableDescriptor table, ColumnDescriptor column, NotNullConstraint wanted, boolean notValid) {
    String name = nameOf(table, column);
    if (requireNonNull(column.notNull()).noInherit() != wanted.noInherit()) {
      throw noInheritConflict(table, column);
    }
    if (column.nullable() && !notValid) {
      throw refusal(
              "incompatible NOT VALID constraint \"%s\" on relation \"%s\""
                  .formatted(name, table.name()))
          .withHint("You might need to validate it using ALTER TABLE ... VALIDATE CONSTRAINT.");
    }
    if (wanted.isNamed() && !wanted.name().equals(name)) {
      throw refusal(
              "cannot create not-null constraint \"%s\" on column \"%s\" of table \"%s\""
                  .formatted(wanted.name(), column.name(), table.name()))
          .withDetail(
              "A not-null constraint named \"%s\" already exists for this column.".formatted(name));
    }
  }

  private static SqlException noInheritConflict(TableDescriptor table, ColumnDescriptor column) {
    return refusal(
        "cannot change NO INHERIT status of NOT NULL constraint \"%s\" on relation \"%s\""
            .formatted(nameOf(table, column), table.name()));
  }

  /// Gives the columns of a new primary key the constraint where they lack it.
  static SchemaChange forPrimaryKey(
      TableDescriptor table, List<ColumnDescriptor> key, DdlContext context) {
    TableDescriptor required = table;
    SchemaChange checks = SchemaChange.of(context.catalog());
    for (ColumnDescriptor column : key) {
      NotNullConstraint present = column.notNull();
      if (present == null) {
        required = required.withColumn(column.id(), it -> it.withNullable(false));
        checks = checks.with(ColumnChanges.notNullCheck(table, column));
      } else if (column.nullable() || present.noInherit()) {
        throw refusal("cannot create primary key on column \"" + column.name() + "\"")
            .withDetail(
                "The constraint \"%s\" on column \"%s\" of table \"%s\", marked %s, is incompatible with a primary key."
                    .formatted(
                        nameOf(table, column),
                        column.name(),
                        table.name(),
                        present.noInherit() ? "NO INHERIT" : "NOT VALID"));
      }
    }
    return checks.then(SchemaChange.of(context.catalog().with(required)));
  }

  /// Returns the action on a column that DROP or VALIDATE CONSTRAINT stands for if it names a NOT
  /// NULL, and otherwise the action itself.
  public static AlterAction resolved(
      TableDescriptor table, AlterAction action, DdlContext context) {
    Optional<AlterAction> onColumn =
        switch (action) {
          case AlterAction.ValidateConstraint(var name) ->
              NotNullNames.column(table, last(name)).map(it -> setNotNull(it, true));
          case AlterAction.DropConstraint(var name, _, _) ->
              NotNullNames.column(table, last(name)).map(it -> dropFrom(table, it));
          default -> Optional.empty();
        };
    return onColumn.orElse(action);
  }

  private static AlterAction dropFrom(TableDescriptor table, ColumnDescriptor column) {
    if (column.filling().isIdentity()) {
      throw refusal(
          "column \"%s\" of relation \"%s\" is an identity column"
              .formatted(column.name(), table.name()));
    }
    return setNotNull(column, false);
  }

  private static AlterAction setNotNull(ColumnDescriptor column, boolean notNull) {
    return new AlterAction.SetNotNull(new SqlIdentifier(column.name(), SqlParserPos.ZERO), notNull);
  }

  static SchemaChange rename(
      TableDescriptor table, ColumnDescriptor column, String newName, DdlContext context) {
    if (isInherited(table, column, context.catalog())) {
      throw new SqlException(
          SqlState.INVALID_TABLE_DEFINITION,
          "cannot rename inherited constraint \"" + nameOf(table, column) + "\"");
    }
    if (NotNullNames.column(table, newName).isPresent()) {
      throw ConstraintChanges.duplicate(table, newName);
    }
    return context.store(renamed(table, column, newName));
  }

  private static TableDescriptor renamed(
      TableDescriptor table, ColumnDescriptor column, String newName) {
    return table
        .withCommentMoved("constraint", nameOf(table, column), newName)
        .withColumn(column.id(), it -> it.withNotNull(old -> old.withName(newName).asStandalone()));
  }

  static SchemaChange setInherit(
      TableDescriptor table, ColumnDescriptor column, boolean inherit, DdlContext context) {
    if (!inherit && isInherited(table, column, context.catalog())) {
      throw refusal(
          "cannot alter inherited constraint \"%s\" on relation \"%s\""
              .formatted(nameOf(table, column), table.name()));
    }
    return context.store(
        table.withColumn(column.id(), it -> it.withNotNull(old -> old.withNoInherit(!inherit))));
  }

  private static boolean isInherited(
      TableDescriptor table, ColumnDescriptor column, CatalogSnapshot catalog) {
    return PartitionTree.inheritsNotNull(catalog, table, column);
  }

  /// Gives the constraints that LIKE or PARTITION OF has copied the names that they have in the
  /// source, unless the new table names them itself.
  static TableDescriptor like(TableDescriptor table, TableDescriptor source, DdlContext context) {
    TableDescriptor result = table;
    for (Map.Entry<Integer, String> each : NotNullNames.of(source).entrySet()) {
      ColumnDescriptor original = source.column(each.getKey());
      ColumnDescriptor copy = table.column(original.name()).orElseThrow();
      NotNullConstraint own = requireNonNull(copy.notNull());
      if (!own.isNamed()) {
        NotNullConstraint copied = copied(original, each.getValue(), result);
        result =
            result.withColumn(
                copy.id(),
                it ->
                    it.withNotNull(
                        copied.withNoInherit(copied.noInherit() || own.noInherit()), true));
      }
    }
    return result;
  }

  /// The copy gets a default name if its table already uses that of the original.
  private static NotNullConstraint copied(
      ColumnDescriptor original, String name, TableDescriptor table) {
    boolean isTaken =
        table.hasConstraint(name)
            || Each.any(
                table.columns(), it -> it.notNull() != null && it.notNull().name().equals(name));
    return requireNonNull(original.notNull()).withName(isTaken ? "" : name);
  }

  /// Passes the constraints that an ancestor has gained, validated or renamed on to a partition.
  ///
  /// @param old the ancestor before the statement
  public static TableDescriptor inherited(
      TableDescriptor table, TableDescriptor old, TableDescriptor ancestor, DdlContext context) {
    Map<Integer, String> oldNames = NotNullNames.of(old);
    Map<Integer, String> ownNames = NotNullNames.of(table);
    TableDescriptor result = table;
    for (Map.Entry<Integer, String> each : NotNullNames.of(ancestor).entrySet()) {
      ColumnDescriptor above = ancestor.column(each.getKey());
      ColumnDescriptor own = table.column(above.name()).orElseThrow();
      String name = each.getValue();
      String oldName = oldNames.get(above.id());
      NotNullConstraint present = own.notNull();
      if (present == null
          || (!present.isNamed() && old.column(above.name()).isEmpty() && oldName == null)) {
        NotNullConstraint copied = copied(above, name, result);
        result = result.withColumn(own.id(), it -> it.withNotNull(copied, !above.nullable()));
        continue;
      }
      if (oldName != null
          && requireNonNull(above.notNull()).isNamed()
          && !name.equals(oldName)
          && oldName.equals(ownNames.get(own.id()))) {
        result = renamed(result, own, name);
      }
      if (own.nullable() && !above.nullable()) {
        result = result.withColumn(own.id(), it -> it.withNullable(false));
      }
    }
    return result;
  }

  /// A constraint of a tree of partitions holds for all that is below it.
  public static void requireInheritable(TableDescriptor table, CatalogSnapshot catalog) {
    for (ColumnDescriptor column : table.columns()) {
      NotNullConstraint constraint = column.notNull();
      if (constraint != null && constraint.noInherit()) {
        if (table.isPartitioned()) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "not-null constraints on partitioned tables cannot be NO INHERIT");
        }
        if (isInherited(table, column, catalog)) {
          throw noInheritConflict(table, column);
        }
      }
    }
  }

  /// Checks that a table which is to be attached has the constraint of its parent's column.
  public static void requireAttachable(
      TableDescriptor table, ColumnDescriptor column, ColumnDescriptor wanted) {
    NotNullConstraint own = column.notNull();
    if (!wanted.rejectsNull()) {
      return;
    }
    if (own == null) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "column \"" + column.name() + "\" in child table must be marked NOT NULL");
    }
    if (own.noInherit() || (column.nullable() && !wanted.nullable())) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "constraint \"%s\" conflicts with %s constraint on child table \"%s\""
              .formatted(
                  nameOf(table, column),
                  own.noInherit() ? "non-inherited" : "NOT VALID",
                  table.name()));
    }
  }

  private static String nameOf(TableDescriptor table, ColumnDescriptor column) {
    return requireNonNull(NotNullNames.of(table).get(column.id()));
  }

  private static SqlException refusal(String message) {
    return new SqlException(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, message);
  }
}
