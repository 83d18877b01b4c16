package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.execution.trigger.StatementTriggers;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.transaction.DeferredReferences;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/// Checks a transaction's deferrable constraints, at SET CONSTRAINTS and at COMMIT.
public final class DeferredChecks {
  private final InternalExecutor statements;
  private final SessionTransaction transaction;
  private final SessionContext session;

  public DeferredChecks(
      InternalExecutor statements, SessionTransaction transaction, SessionContext session) {
    this.statements = statements;
    this.transaction = transaction;
    this.session = session;
  }

  /// Runs all checks that the transaction has deferred, before its commit. A parent without a lock
  /// may be gone by now, which matters only if a row still refers to it.
  public void run() {
    run(_ -> true);
    for (KeyEvents keys : transaction.deferred().references().unlocked().groups()) {
      lockedParents(keys).narrowToGone(keys, gone -> actions().check(gone));
    }
  }

  /// Triggers fire first, since they may add keys to check and repair pending violations.
  private void run(LongPredicate isDue) {
    DeferredReferences deferred = transaction.deferred().references();
    if (!deferred.triggers().isEmpty()) {
      deferred.triggers().fire(it -> isDue.test(it.oid()), statements.triggers()::callDeferred);
      if (transaction.savepoints().isEmpty()) {
        deferred.triggers().releaseIfDone();
      }
    }
    for (KeyEvents keys : deferred.keys().groups()) {
      if (isDue.test(keys.keyOid())) {
        check(keys);
      }
    }
  }

  private DeferredParents lockedParents(KeyEvents keys) {
    DeferredParents parents;
    do {
      parents =
          new DeferredParents(
              transaction.kv(),
              transaction.locks(),
              transaction.deferred().references(),
              transaction.schema().catalog(),
              statements.evaluation());
    } while (keys.kind() == KeyEvents.Kind.MISSING && !parents.lock(keys));
    return parents;
  }

  private ReferentialActions actions() {
    return new ReferentialActions(
        statements,
        transaction.kv(),
        transaction.schema(),
        transaction.locks(),
        transaction.deferred().references(),
        new StatementTriggers(statements.triggers()));
  }

  private void check(KeyEvents keys) {
    lockedParents(keys).narrow(keys, actions()::check);
    // Keep the keys while there are savepoints: a rollback may undo the rows that made the check
    // pass.
    if (transaction.savepoints().isEmpty()) {
      transaction.deferred().references().keys().remove(keys);
      keys.close();
    }
  }

  /// SET CONSTRAINTS; no names mean all.
  public void set(List<List<String>> names, boolean toDeferred) {
    DeferredReferences deferred = transaction.deferred().references();
    if (names.isEmpty()) {
      deferred.setAll(toDeferred);
      if (!toDeferred) {
        run(_ -> true);
      }
      return;
    }
    Set<Long> oids = new TreeSet<>();
    names.forEach(name -> oids.addAll(constraints(name, toDeferred)));
    oids.forEach(oid -> deferred.set(oid, toDeferred));
    if (!toDeferred) {
      run(oids::contains);
    }
  }

  /// A key of a partitioned table is checked as the keys of its partitions.
  private void addWithParts(
      TableDescriptor table, IndexDescriptor key, Map<Long, ForeignKey.Timing> found) {
    found.put(key.oid(), key.timing());
    for (TableDescriptor child : PartitionTree.children(transaction.schema().catalog(), table)) {
      PartitionTree.part(child, key.oid()).ifPresent(part -> addWithParts(child, part, found));
    }
  }

  /// A row trigger of a partitioned table fires as its clones.
  private void addWithClones(
      TableDescriptor table, String trigger, Map<Long, ForeignKey.Timing> found) {
    for (TableDescriptor each : PartitionTree.subtree(transaction.schema().catalog(), table)) {
      each.triggers().named(trigger).ifPresent(it -> found.put(it.oid(), it.timing()));
    }
  }

  private void addNamed(TableDescriptor table, String name, Map<Long, ForeignKey.Timing> found) {
    if (Each.any(table.checks(), it -> it.name().equals(name))
        || NotNullNames.column(table, name).isPresent()) {
      found.put(0L, ForeignKey.Timing.NOT_DEFERRABLE);
    }
    PartitionTree.foreignKeys(transaction.schema().catalog(), table).stream()
        .filter(it -> it.name().equals(name))
        .forEach(it -> found.put(it.oid(), it.timing()));
    table
        .index(name)
        .filter(IndexDescriptor::constraint)
        .ifPresent(it -> addWithParts(table, it, found));
    if (table.triggers().named(name).filter(it -> it.constraint() != null).isPresent()) {
      addWithClones(table, name, found);
    }
  }

  /// Returns the oids of the constraints with this name in the first schema that has any. Each
  /// table of the schema may have one.
  private Set<Long> constraints(List<String> parts, boolean toDeferred) {
    CatalogSnapshot catalog = transaction.schema().catalog();
    SearchOrder order = session.searchPath().order();
    order.requireUsage(parts, session.user().rights());
    String name = parts.getLast();
    Map<Long, ForeignKey.Timing> found = new TreeMap<>();
    for (String schemaName : order.schemas(parts)) {
      SchemaDescriptor schema = catalog.schema(session.databaseId(), schemaName).orElse(null);
      if (schema == null && parts.size() > 1 && !SystemSchemas.isSystem(schemaName)) {
        throw new SqlException(
            SqlState.INVALID_SCHEMA_NAME, "schema \"" + schemaName + "\" does not exist");
      }
      if (schema != null && found.isEmpty()) {
        for (Relation relation : catalog.relationsIn(schema.id())) {
          if (relation instanceof TableDescriptor table) {
            addNamed(table, name, found);
          }
        }
      }
    }
    if (found.isEmpty()) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "constraint \"" + name + "\" does not exist");
    }
    if (toDeferred && !found.values().stream().allMatch(ForeignKey.Timing::isDeferrable)) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "constraint \"" + name + "\" is not deferrable");
    }
    return found.keySet();
  }
}
