package io.massifdb.ddl.table;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Only;
import io.massifdb.systemcatalog.dependency.IndexZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.calcite.sql.SqlIdentifier;

/// Implements TRUNCATE, which empties the tables that it names and, with CASCADE, those that refer
/// to them.
public final class Truncation {
  private Truncation() {}

  public static List<TableDescriptor> tables(Ddl.Truncate statement, DdlContext context) {
    List<TableDescriptor> tables = new ArrayList<>();
    for (SqlIdentifier name : statement.tables()) {
      TableDescriptor table = context.table(name);
      context.requirePrivilege("truncate", table);
      if (name instanceof Only && table.isPartitioned()) {
        throw new SqlException(
                SqlState.WRONG_OBJECT_TYPE, "cannot truncate only a partitioned table")
            .withHint(
                "Do not specify the ONLY keyword, or use TRUNCATE ONLY on the partitions"
                    + " directly.");
      }
      add(table, tables, context);
      if (!(name instanceof Only)) {
        InheritanceTree.subtree(context.catalog(), table).stream()
            .skip(1)
            .forEach(it -> add(it, tables, context));
      }
    }
    for (int i = 0; i < tables.size(); i++) {
      TableDescriptor parent = tables.get(i);
      for (TableDescriptor child : referencing(parent, statement.cascade(), context.catalog())) {
        if (!tables.contains(child)) {
          if (!statement.cascade()) {
            throw new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "cannot truncate a table referenced in a foreign key constraint",
                "Table \"%s\" references \"%s\".".formatted(child.name(), parent.name()),
                "Truncate table \"%s\" at the same time, or use TRUNCATE ... CASCADE."
                    .formatted(child.name()));
          }
          context.requirePrivilege("truncate", child);
          add(child, tables, context);
        }
      }
    }
    return tables;
  }

  /// Returns the catalog in which the statement's tables are empty.
  public static SchemaChange truncate(Ddl.Truncate statement, DdlContext context) {
    CatalogSnapshot after = context.catalog();
    for (TableDescriptor table : tables(statement, context)) {
      TableDescriptor emptied = emptied(after.table(table.id()).orElseThrow());
      if (emptied.isPartitioned()) {
        // No row is left that other time zone rules have sent to its partition.
        emptied = emptied.withPrimary(IndexZoneRules.renewed(emptied, emptied.primary(), after));
      }
      after = after.with(emptied.withRewrites(emptied.rewrites().withTruncation()));
      if (statement.restartIdentity()) {
        after = restarted(table.id(), after, context.newId());
      }
    }
    return SchemaChange.of(after);
  }

  private static void add(TableDescriptor table, List<TableDescriptor> tables, DdlContext context) {
    tables.addAll(
        Each.filter(PartitionTree.subtree(context.catalog(), table), it -> !tables.contains(it)));
  }

  /// A foreign key to a partitioned table refers to rows of each partition. One that is not
  /// enforced does not hinder the statement, but CASCADE follows it. PostgreSQL does the same for a
  /// table that has never had a trigger.
  private static List<TableDescriptor> referencing(
      TableDescriptor table, boolean cascade, CatalogSnapshot catalog) {
    return PartitionTree.lineage(catalog, table).stream()
        .flatMap(parent ->
            catalog.referencing(parent.id()).stream()
                .filter(child ->
                    Each.any(
                        child.foreignKeys(),
                        it -> (cascade || it.enforced()) && it.referencedTableId() == parent.id())))
        .toList();
  }

  /// Gives all the table's indexes new ids, under which no data exists. The old data is reclaimed
  /// like that of dropped indexes. It fails while an index is being built, because the backfill
  /// refers to that index by id.
  public static TableDescriptor emptied(TableDescriptor table) {
    requireMayMove(table);
    return renumbered(table);
  }

  static TableDescriptor renumbered(TableDescriptor table) {
    int id = table.nextIndexId();
    TableDescriptor emptied = table.withPrimary(table.primary().withId(id++));
    List<IndexDescriptor> indexes = new ArrayList<>();
    for (IndexDescriptor index : table.indexes()) {

      indexes.add(index.withId(id++));
    }
    return emptied.withIndexes(indexes).withVersion(table.version() + 1);
  }

  public static void requireMayMove(TableDescriptor table) {
    if (!mayMove(table)) {
      throw new SqlException(
          SqlState.OBJECT_IN_USE,
          "cannot move the rows of \"" + table.name() + "\" while an index of it is being changed");
    }
  }

  /// Whether the rows may move to another primary index: no job is changing an index.
  public static boolean mayMove(TableDescriptor table) {
    return table.indexes().stream().allMatch(index -> index.state().isPublic());
  }

  /// Implements RESTART IDENTITY by giving the table's sequences new ids.
  private static CatalogSnapshot restarted(
      long tableId, CatalogSnapshot catalog, LongSupplier newId) {
    CatalogSnapshot result = catalog;
    for (SequenceDescriptor sequence : catalog.ownedSequences(tableId)) {
      long id = newId.getAsLong();
      TableDescriptor table =
          result
              .table(tableId)
              .orElseThrow()
              .withColumn(
                  sequence.ownerColumnId(),
                  column ->
                      column.ownedSequenceId() == sequence.id()
                          ? column.withOwnedSequence(id)
                          : column);
      result =
          Definitions.withSequenceRenumbered(
              sequence.id(),
              id,
              result.withoutRelation(sequence.id()).with(sequence.withId(id)).with(table));
    }
    return result;
  }
}
