package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.cascade.Dependencies;
import io.massifdb.ddl.grant.DefaultGrants;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.ddl.table.KeyChange;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.execution.InternalExecutor;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.statement.ddl.job.IndexSteps;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlengine.transaction.context.SearchPath;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Applies ON COMMIT to a session's temporary tables, and drops them. They are ordinary tables in a
/// separate schema that [SearchPath] searches first.
public final class TemporaryTables {
  private final SessionContext session;
  private final TransactionCoordinator transactions;
  private final CatalogStore catalogStore;
  private final StatementPlanner planner;
  private final SpillSpace spill;

  private final KvTransaction kv;
  private final TransactionSchema transactionSchema;
  private final TransactionLocks locks;
  private final InternalExecutor statements;
  private final DdlContexts contexts;

  public TemporaryTables(
      SessionContext session,
      TransactionCoordinator transactions,
      CatalogStore catalogStore,
      StatementPlanner planner,
      SpillSpace spill,
      KvTransaction kv,
      TransactionSchema transactionSchema,
      TransactionLocks locks,
      InternalExecutor statements,
      DdlContexts contexts) {
    this.session = session;
    this.transactions = transactions;
    this.catalogStore = catalogStore;
    this.planner = planner;
    this.spill = spill;

    this.kv = kv;
    this.transactionSchema = transactionSchema;
    this.locks = locks;
    this.statements = statements;
    this.contexts = contexts;
  }

  /// Applies each table's ON COMMIT action.
  public void beforeCommit() {
    // SET and SHOW must not need the catalog, which a node without a quorum cannot read.
    if (session.searchPath().temporarySchema().isEmpty()) {
      return;
    }
    CatalogSnapshot catalog = transactionSchema.catalog();
    SchemaDescriptor schema = schema(catalog).orElse(null);
    if (schema == null) {
      return;
    }
    for (Relation relation : catalog.relationsIn(schema.id())) {
      if (relation instanceof TableDescriptor table) {
        switch (table.properties().onCommit()) {
          case KEEP -> {}
          case DELETE_ROWS -> deleteRows(table, catalog);
          case DROP -> {
            CatalogSnapshot rest =
                Dependencies.withoutRelation(table, true, contexts.of(transactionSchema.catalog()));
            KeyChange.requireNoneDropped(transactionSchema.catalog(), rest);
            kv.open().statements().begin();
            transactionSchema.change(rest, List.of());
          }
        }
      }
    }
  }

  /// No foreign key acts here, so a table that keeps its rows would be left with orphans.
  private void deleteRows(TableDescriptor table, CatalogSnapshot catalog) {
    String delete = "DELETE FROM ONLY " + Names.qualified(table, catalog);
    if (statements.runWithoutKeyActions(RunAs.ownerOf(table, catalog), delete, catalog) == 0) {
      return;
    }
    List<Long> ancestors = Each.map(PartitionTree.ancestors(catalog, table), TableDescriptor::id);
    for (Relation relation : catalog.relationsIn(table.schemaId())) {
      if (relation instanceof TableDescriptor child
          && child.properties().onCommit() == TableProperties.OnCommit.KEEP
          && Each.any(
              child.foreignKeys(),
              key ->
                  key.referencedTableId() == table.id()
                      || ancestors.contains(key.referencedTableId()))) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "unsupported ON COMMIT and foreign key combination",
            "Table \"%s\" references \"%s\", but they do not have the same ON COMMIT setting."
                .formatted(child.name(), table.name()),
            null);
      }
    }
  }

  /// Drops all temporary objects, for DISCARD TEMP or at the end of the session.
  public void drop() {
    if (session.searchPath().temporarySchema().isEmpty()) {
      return;
    }
    new IndexSteps(
            transactions,
            catalogStore,
            planner,
            spill,
            statements.evaluation(),
            session.interruption()::check,
            locks.owner(),
            0)
        .inOwnTransaction(this::without)
        .ifPresent(commit ->
            catalogStore.publishFromSession(
                commit, session.searchPath().temporarySchema(), Set.of(), () -> {}));
  }

  private Optional<SchemaDescriptor> schema(CatalogSnapshot catalog) {
    String name = session.searchPath().temporarySchema();
    return name.isEmpty() ? Optional.empty() : catalog.schema(session.databaseId(), name);
  }

  private CatalogSnapshot without(CatalogSnapshot catalog) {
    SchemaDescriptor schema = schema(catalog).orElse(null);
    if (schema == null) {
      return catalog;
    }
    CatalogSnapshot rest = catalog;
    for (Relation relation : catalog.relationsIn(schema.id())) {
      rest = rest.withoutRelation(relation.id());
    }
    // Views and defaults of other schemas may refer to them.
    for (Relation relation : catalog.relationsIn(schema.id())) {
      rest = Dependencies.without(relation.id(), 0, contexts.withoutSearchPath(rest));
    }
    KeyChange.requireNoneDropped(catalog, rest);
    return DefaultGrants.withoutSchema(rest.withoutSchema(schema.id()), schema);
  }
}
