package io.massifdb.ddl.index;

import static io.massifdb.ddl.DdlContext.last;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.column.ExpressionColumns;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// REINDEX: gives each index a new id, under which the session builds it from the rows. The old
/// entries are never read, and are collected like those of a dropped index.
public final class Reindexing {
  private final boolean verbose;
  private final DdlContext context;
  private SchemaChange change;

  private Reindexing(boolean verbose, DdlContext context) {
    this.verbose = verbose;
    this.context = context;
    this.change = SchemaChange.of(context.catalog());
  }

  /// @param inBlock whether a transaction block is open, where PostgreSQL rebuilds only one table
  public static SchemaChange reindex(Ddl.Reindex statement, boolean inBlock, DdlContext context) {
    if (inBlock && isOfSeveralTables(statement, context)) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION,
          "REINDEX " + statement.scope() + " cannot run inside a transaction block");
    }
    return new Reindexing(statement.verbose(), context).compute(statement);
  }

  private static boolean isOfSeveralTables(Ddl.Reindex statement, DdlContext context) {
    return switch (statement.scope()) {
      case INDEX ->
          context
              .findIndex(requireNonNull(statement.name()))
              .filter(it -> it.table().isPartitioned())
              .isPresent();
      case TABLE ->
          context.findRelation(requireNonNull(statement.name())).orElse(null)
                  instanceof TableDescriptor table
              && table.isPartitioned();
      case SCHEMA, DATABASE, SYSTEM -> true;
    };
  }

  private SchemaChange compute(Ddl.Reindex statement) {
    switch (statement.scope()) {
      case INDEX -> index(requireNonNull(statement.name()));
      case TABLE -> table(requireNonNull(statement.name()));
      case SCHEMA -> schema(last(requireNonNull(statement.name())));
      case DATABASE -> {
        requireOwnDatabase(statement.name());
        tables().stream().filter(table -> !isOthersTemporary(table)).forEach(this::rebuildAll);
      }
      case SYSTEM -> {
        requireOwnDatabase(statement.name());
        noticeSystem();
      }
    }

    return change;
  }

  private boolean isSystem(SqlIdentifier name) {
    return SystemSchemas.isSystemName(name.names)
        && context.findRelation(name).isEmpty()
        && context.findIndex(name).isEmpty();
  }

  private void index(SqlIdentifier name) {
    if (isSystem(name)) {
      noticeSystem();
      return;
    }
    if (context.findRelation(name).isPresent()) {
      throw new SqlException(SqlState.WRONG_OBJECT_TYPE, "\"" + last(name) + "\" is not an index");
    }
    DdlContext.FoundIndex found =
        context.findIndex(name).orElseThrow(() -> DdlContext.undefinedTable(name));
    IndexDescriptor index = found.index();
    context.requireMaintenance("index", index.name(), found.table());
    if (found.table().isPartitioned()) {
      rebuildParts(found.table(), index);
    } else if (index.id() == found.table().primary().id()) {
      notice("index \"" + index.name() + "\" holds the rows of its table and needs no rebuild");
      change = KeyZoneRules.renewed(found.table().id(), change);
    } else if (index.state().isPublic()) {
      rebuild(found.table(), List.of(index));
    } else {
      throw new SqlException(
          SqlState.OBJECT_IN_USE, "index \"" + index.name() + "\" is being built or dropped");
    }
  }

  private void table(SqlIdentifier name) {
    if (isSystem(name)) {
      noticeSystem();
      return;
    }
    TableDescriptor table = context.table(name);
    context.requireMaintenance(table);
    PartitionTree.subtree(context.catalog(), table).forEach(this::rebuildAll);
  }

  private void schema(String name) {
    if (SystemSchemas.isSystem(name) || name.equals("pg_toast")) {
      noticeSystem();
      return;
    }
    SchemaDescriptor schema = context.schemaNamed(CatalogNames.schema(name, context.searchPath()));
    if (schema.isTemporary() || !maintainsAll()) {
      context.requireOwner(schema);
    }
    tables().stream().filter(table -> table.schemaId() == schema.id()).forEach(this::rebuildAll);
  }

  private void requireOwnDatabase(@Nullable SqlIdentifier name) {
    DatabaseDescriptor database = context.database();
    if (name != null && !last(name).equals(database.name())) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "can only reindex the currently open database");
    }
    if (!maintainsAll()) {
      context.requireOwner("database", database.name(), database.owner());
    }
  }

  private boolean maintainsAll() {
    return context.rights().has(PredefinedRole.MAINTAIN);
  }

  private List<TableDescriptor> tables() {
    return context.catalog().tables(context.databaseId());
  }

  private boolean isOthersTemporary(TableDescriptor table) {
    String schema = context.catalog().schema(table.schemaId()).orElseThrow().name();
    return CatalogNames.isTemporary(schema) && !context.searchPath().contains(schema);
  }

  private void rebuildParts(TableDescriptor table, IndexDescriptor index) {
    if (!table.isPartitioned() && table.publicIndexes().contains(index)) {
      rebuild(table, List.of(index));
    }
    for (TableDescriptor child : PartitionTree.children(context.catalog(), table)) {
      PartitionTree.part(child, index.oid()).ifPresent(part -> rebuildParts(child, part));
    }
  }

  private void rebuildAll(TableDescriptor table) {
    if (!table.publicIndexes().isEmpty() && !table.isPartitioned()) {
      rebuild(table, table.publicIndexes());
    }
    change = KeyZoneRules.renewed(table.id(), change);
  }

  /// Rebuilds some indexes of a table for another statement.
  public static SchemaChange rebuilt(
      TableDescriptor table, List<IndexDescriptor> indexes, DdlContext context) {
    Reindexing reindexing = new Reindexing(false, context);
    reindexing.rebuild(table, indexes);
    return reindexing.change;
  }

  private void rebuild(TableDescriptor old, List<IndexDescriptor> indexes) {
    TableDescriptor table =
        ExpressionColumns.madeVirtual(old, column -> Each.any(indexes, it -> it.uses(column.id())))
            .withVersion(old.version() + 1);
    for (IndexDescriptor index : indexes) {
      int id = table.nextIndexId();
      table =
          table
              .withoutIndex(index.id())
              .withIndex(
                  table.findIndex(index.id()).orElseThrow().withId(id).withPredicateChanged(false));
      change =
          change
              .then(SchemaChange.of(change.catalog().with(table)))
              .with(new SchemaChange.NewIndex(table.id(), id));
      if (index.isDeferrableKey() && !index.excludes()) {
        change = change.with(IndexDefinition.duplicates(table, index, change.catalog()));
      }
      if (verbose) {
        notice("rebuilding index \"" + index.name() + "\"");
      }
    }
    // Before format 7, rows store the values of index expressions, so those are recomputed.
    for (ColumnDescriptor column : table.publicColumns()) {
      if (column.isExpression() && indexes.stream().anyMatch(index -> index.uses(column.id()))) {
        change = change.with(new SchemaChange.NewDefault(table.id(), column.name(), ""));
      }
    }
  }

  private void noticeSystem() {
    notice("system tables have no stored indexes to rebuild");
  }

  private void notice(String message) {
    change = change.with(new SchemaChange.Notice("00000", message));
  }
}
