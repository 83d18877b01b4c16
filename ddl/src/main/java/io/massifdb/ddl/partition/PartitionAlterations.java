package io.massifdb.ddl.partition;

import static io.massifdb.ddl.DdlContext.last;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Declaration;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import java.util.Optional;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Applies one action of ALTER TABLE to a tree of partitions. A change of a column is repeated for
/// each descendant. [PartitionUpkeep] passes indexes and checks down afterwards.
public final class PartitionAlterations {
  /// Alters one table.
  public interface Plain {
    SchemaChange alter(TableDescriptor table, AlterAction action, DdlContext context);
  }

  private PartitionAlterations() {}

  public static SchemaChange alter(
      TableDescriptor table, AlterAction action, boolean only, Plain plain, DdlContext context) {
    if (!(action instanceof AlterAction.RenameTo)) {
      PendingDetach.requireNone(table);
    }
    if (action instanceof AlterAction.AttachPartition attach) {
      return Attachments.attach(table, attach, context);
    }
    if (action instanceof AlterAction.DetachPartition detach) {
      return Attachments.detach(table, detach, context);
    }
    PartitionIdentities.requireWhole(table, action, only, context.catalog());
    TableDescriptor parent = PartitionTree.parent(context.catalog(), table);
    if (parent != null) {
      requireOwn(table, parent, action, context.catalog());
    }
    if (!table.isPartitioned()) {
      return plain.alter(table, action, context);
    }
    List<TableDescriptor> tree = PartitionTree.subtree(context.catalog(), table);
    tree.forEach(it -> requireKeyKept(it, action));
    requireOfWhole(table, action, only, tree.size() > 1);
    if (!only && changesPartitions(table, action)) {
      tree.forEach(context::requireOwner);
    }
    SchemaChange change = SchemaChange.of(context.catalog());
    if (action instanceof AlterAction.DropColumn drop
        && table.column(last(drop.column())).isPresent()) {
      // Partitions go first, since their defaults depend on a sequence that is dropped with the
      // parent's column.
      for (TableDescriptor each : tree.reversed()) {
        change =
            change.then(
                plain.alter(
                    change.catalog().table(each.id()).orElseThrow(),
                    action,
                    context.with(change.catalog())));
      }
      return change;
    }
    change = plain.alter(table, action, context);
    if (action instanceof AlterAction.SetTriggerMode set && set.foreignKeys() && !only) {
      return change.then(
          PartitionTriggers.switchKeys(table.id(), set.mode(), context.with(change.catalog())));
    }
    // Dropping a key drops its partitions' indexes, even with ONLY.
    AlterAction passed =
        (only && !(action instanceof AlterAction.DropConstraint))
                || change.catalog().table(table.id()).orElseThrow().equals(table)
            ? null
            : passed(table, action, context.with(change.catalog()));
    for (int i = 1; passed != null && i < tree.size(); i++) {
      TableDescriptor below = change.catalog().table(tree.get(i).id()).orElseThrow();
      AlterAction own =
          passed instanceof AlterAction.DropConstraint drop
              ? ofPart(tree.get(i), table, drop, context.catalog())
              : passed;
      if (own instanceof AlterAction.SetType set) {
        below = withValidityOf(table, set.column(), below);
      }
      if (own != null) {
        change = change.then(plain.alter(below, own, context.with(change.catalog())));
      }
      if (action instanceof AlterAction.AddColumn add && add.column().filling().isIdentity()) {
        change = change.with(PartitionIdentities.numbering(below, add.column()));
      }
    }
    return change;
  }

  /// Whether the action changes the columns or checks of all descendants, so that the user must own
  /// them too.
  private static boolean changesPartitions(TableDescriptor table, AlterAction action) {
    return switch (action) {
      case AlterAction.AddColumn _,
          AlterAction.DropColumn _,
          AlterAction.RenameColumn _,
          AlterAction.SetType _,
          AlterAction.SetDefault _,
          AlterAction.SetNotNull _,
          AlterAction.SetExpression _,
          AlterAction.DropExpression _ ->
          true;
      case AlterAction.AddConstraint add ->
          add.constraint() instanceof Ddl.TableConstraint.Check
              || add.constraint() instanceof Ddl.TableConstraint.NotNull;
      case AlterAction.RenameConstraint rename ->
          hasCheck(table, rename.constraint())
              || NotNullNames.column(table, last(rename.constraint())).isPresent();
      case AlterAction.DropConstraint drop -> hasCheck(table, drop.constraint());
      default -> false;
    };
  }

  /// A change of type recreates a partition's checks on the column, so one that is NOT VALID in the
  /// ancestor becomes NOT VALID below.
  private static TableDescriptor withValidityOf(
      TableDescriptor ancestor, SqlIdentifier column, TableDescriptor below) {
    int id = DdlContext.column(ancestor, column).id();
    List<String> notValid =
        ancestor.checks().stream()
            .filter(it -> !it.validated() && it.columnIds().contains(id))
            .map(CheckConstraint::name)
            .toList();
    return below.withChecks(
        Each.map(
            below.checks(), it -> notValid.contains(it.name()) ? it.withValidated(false) : it));
  }

  private static boolean hasCheck(TableDescriptor table, SqlIdentifier name) {
    return Each.any(table.checks(), it -> it.name().equals(last(name)));
  }

  /// Returns the action to apply to the partitions after their ancestor's, or null for none.
  private static @Nullable AlterAction passed(
      TableDescriptor table, AlterAction action, DdlContext after) {
    return switch (action) {
      case AlterAction.AddColumn add ->
          new AlterAction.AddColumn(inherited(add.column(), table, after), false);
      case AlterAction.RenameColumn _,
          AlterAction.SetType _,
          AlterAction.SetDefault _,
          AlterAction.SetExpression _,
          AlterAction.DropExpression _ ->
          action;
      case AlterAction.SetNotNull set when !set.notNull() -> action;
      case AlterAction.Declare(Declaration.OfColumn(_, var option))
          when (option instanceof Declaration.Storage || option instanceof Declaration.Statistics)
              && Each.all(
                  PartitionTree.subtree(after.catalog(), table),
                  it -> after.rights().owns(it.owner())) ->
          action;
      case AlterAction.DropConstraint drop when table.index(last(drop.constraint())).isPresent() ->
          action;
      default -> null;
    };
  }

  /// Returns the action that drops the partition's part of an ancestor's key, or null if it has
  /// none.
  private static @Nullable AlterAction ofPart(
      TableDescriptor below,
      TableDescriptor ancestor,
      AlterAction.DropConstraint drop,
      CatalogSnapshot catalog) {
    Optional<IndexDescriptor> index = ancestor.index(last(drop.constraint()));
    List<TableDescriptor> path =
        PartitionTree.lineage(catalog, below).stream()
            .takeWhile(it -> it.id() != ancestor.id())
            .toList();
    for (TableDescriptor step : path.reversed()) {
      index = index.flatMap(it -> PartitionTree.part(step, it.oid()));
    }
    return index
        .map(it ->
            new AlterAction.DropConstraint(
                new SqlIdentifier(it.name(), SqlParserPos.ZERO), false, drop.cascade()))
        .orElse(null);
  }

  /// Returns the column's definition for partitions and heirs: without constraints, and with the
  /// parent's sequence.
  public static Ddl.ColumnDefinition inherited(
      Ddl.ColumnDefinition column, TableDescriptor table, DdlContext after) {
    if (column.filling().isIdentity() && !table.partitioning().partitions().isEmpty()) {
      return PartitionIdentities.plain(column);
    }
    ColumnDescriptor added =
        after.catalog().table(table.id()).orElseThrow().column(last(column.name())).orElseThrow();
    Statement.Expression value =
        column.serial()
            ? SqlParser.parseExpression(requireNonNull(added.defaultSql()))
            : column.defaultValue();
    return new Ddl.ColumnDefinition(
        column.name(),
        column.type(),
        false,
        column.filling(),
        null,
        added.nullable(),
        value,
        List.of(),
        column.storage());
  }

  /// Refuses to change what a partition inherits from its parent.
  private static void requireOwn(
      TableDescriptor table, TableDescriptor parent, AlterAction action, CatalogSnapshot catalog) {
    switch (action) {
      case AlterAction.AddColumn _ ->
          throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "cannot add column to a partition");
      case AlterAction.DropColumn drop when table.column(last(drop.column())).isPresent() ->
          throw inheritedColumn("drop", table, drop.column());
      case AlterAction.RenameColumn rename ->
          throw inheritedColumn("rename", table, rename.column());
      case AlterAction.SetType set -> throw inheritedColumn("alter", table, set.column());
      case AlterAction.DropExpression _ ->
          throw invalid("cannot drop generation expression from inherited column");
      case AlterAction.SetNotNull set
          when !set.notNull()
              && parent
                  .column(last(set.column()))
                  .filter(ColumnDescriptor::rejectsNull)
                  .isPresent() ->
          throw invalid("column \"" + last(set.column()) + "\" is marked NOT NULL in parent table");
      case AlterAction.DropConstraint drop
          when PartitionTree.isInherited(catalog, table, last(drop.constraint())) ->
          throw invalid(
              "cannot drop inherited constraint \"%s\" of relation \"%s\""
                  .formatted(last(drop.constraint()), table.name()));
      case AlterAction.RenameConstraint rename when hasCheck(parent, rename.constraint()) ->
          throw invalid("cannot rename inherited constraint \"" + last(rename.constraint()) + "\"");
      default -> {}
    }
  }

  private static SqlException inheritedColumn(
      String verb, TableDescriptor table, SqlIdentifier column) {
    return invalid(
        "cannot %s inherited column \"%s\""
            .formatted(verb, DdlContext.column(table, column).name()));
  }

  private static void requireKeyKept(TableDescriptor table, AlterAction action) {
    SqlIdentifier name =
        action instanceof AlterAction.DropColumn drop
            ? drop.column()
            : action instanceof AlterAction.SetType set ? set.column() : null;
    ColumnDescriptor column = name == null ? null : table.column(last(name)).orElse(null);
    if (column != null
        && Each.any(
            table.partitioning().keyColumnIds(),
            id -> PartitionedTables.columnsOf(table.column(id)).contains(column.id()))) {
      throw invalid(
          "cannot %s column \"%s\" because it is part of the partition key of relation \"%s\""
              .formatted(
                  action instanceof AlterAction.DropColumn ? "drop" : "alter",
                  column.name(),
                  table.name()));
    }
  }

  private static void requireOfWhole(
      TableDescriptor table, AlterAction action, boolean only, boolean hasPartitions) {
    if (action instanceof AlterAction.AddConstraint add
        && add.constraint() instanceof Ddl.TableConstraint.Reference reference
        && only) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot use ONLY for foreign key on partitioned table \"%s\" referencing relation \"%s\""
              .formatted(table.name(), last(reference.table())));
    }
    if (action instanceof AlterAction.AddConstraint add
        && add.constraint() instanceof Ddl.TableConstraint.UsingIndex) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "ALTER TABLE / ADD CONSTRAINT USING INDEX is not supported on partitioned tables");
    }
    String refusal =
        switch (action) {
          case AlterAction.AddColumn _ -> "column must be added to child tables too";
          case AlterAction.DropColumn _ ->
              "cannot drop column from only the partitioned table when partitions exist";
          case AlterAction.RenameColumn rename ->
              "inherited column \""
                  + last(rename.column())
                  + "\" must be renamed in child tables too";
          case AlterAction.SetType set ->
              "type of inherited column \""
                  + last(set.column())
                  + "\" must be changed in child tables too";
          case AlterAction.DropExpression _ ->
              "cannot remove constraint from only the partitioned table when partitions exist";
          default -> null;
        };
    if (only && hasPartitions && refusal != null) {
      throw invalid(refusal);
    }
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_TABLE_DEFINITION, message);
  }
}
