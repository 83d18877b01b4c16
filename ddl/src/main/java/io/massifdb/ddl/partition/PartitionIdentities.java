package io.massifdb.ddl.partition;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritedIdentities;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// What ALTER TABLE must observe where partitions share identities ([InheritedIdentities]).
final class PartitionIdentities {
  private PartitionIdentities() {}

  /// Refuses to change an identity for only a part of a tree.
  static void requireWhole(
      TableDescriptor table, AlterAction action, boolean only, CatalogSnapshot catalog) {
    if (!(table.isPartition() || (only && table.isPartitioned()))) {
      return;
    }
    String subject = table.isPartition() ? "a partition" : "only the partitioned table";
    switch (action) {
      case AlterAction.AddIdentity _ ->
          throw invalid("cannot add identity to a column of " + subject);
      case AlterAction.SetIdentity set when !hasOwnIdentity(table, set.column()) ->
          throw invalid("cannot change identity column of " + subject);
      case AlterAction.DropIdentity drop when !hasOwnIdentity(table, drop.column()) ->
          throw invalid("cannot drop identity from a column of " + subject);
      case AlterAction.SetDefault set
          when isIdentity(InheritedIdentities.of(catalog, table), set.column()) ->
          throw new SqlException(
              SqlState.SYNTAX_ERROR,
              "column \"%s\" of relation \"%s\" is an identity column"
                  .formatted(last(set.column()), table.name()));
      default -> {}
    }
  }

  /// No statement gives a partition an identity of its own, but a stored one may have it.
  private static boolean hasOwnIdentity(TableDescriptor table, SqlIdentifier column) {
    return table.isPartition() && isIdentity(table, column);
  }

  private static boolean isIdentity(TableDescriptor table, SqlIdentifier column) {
    return DdlContext.column(table, column).filling().isIdentity();
  }

  static void requireAttachable(TableDescriptor table) {
    for (ColumnDescriptor column : table.visibleColumns()) {
      if (column.filling().isIdentity()) {
        throw new SqlException(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "table \"%s\" being attached contains an identity column \"%s\""
                    .formatted(table.name(), column.name()))
            .withDetail("The new partition may not contain an identity column.");
      }
    }
  }

  /// Returns a new identity column as the partitions store it.
  static Ddl.ColumnDefinition plain(Ddl.ColumnDefinition column) {
    return new Ddl.ColumnDefinition(
        column.name(),
        column.type(),
        false,
        ColumnDescriptor.Filling.DEFAULT,
        null,
        false,
        null,
        List.of(),
        column.storage());
  }

  /// Numbers the rows that a partition already has.
  static SchemaChange.NewDefault numbering(TableDescriptor partition, Ddl.ColumnDefinition column) {
    String name = last(column.name());
    return new SchemaChange.NewDefault(partition.id(), name, Names.quoted(name) + " IS NULL");
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_TABLE_DEFINITION, message);
  }
}
