package io.massifdb.sqlengine.constraint;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.execution.trigger.StatementTriggers;
import io.massifdb.execution.write.KeyEvents;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.execution.InternalExecutor;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * When a transaction checks its deferrable constraints: SET CONSTRAINTS, and what is left at
 * COMMIT.
 */
public final class DeferredChecks {
  private final InternalExecutor statements;
  private final SessionTransaction transaction;
  private final long databaseId;

  public DeferredChecks(
      InternalExecutor statements, SessionTransaction transaction, long databaseId) {
    this.statements = statements;
    this.transaction = transaction;
    this.databaseId = databaseId;
  }

  /** Checks all that the transaction has put off. */
  public void run() {
    run(_ -> true);
  }

  /** The triggers come first: they may add keys to be checked, and mend those that are there. */
  private void run(LongPredicate isDue) {
    DeferredReferences deferred = transaction.deferredReferences();
    if (!deferred.triggers().isEmpty()) {
      deferred.triggers().fire(it -> isDue.test(it.oid()), statements.triggers()::callDeferred);
      if (!transaction.hasSavepoints()) {
        deferred.triggers().releaseIfDone();
      }
    }
    for (KeyEvents keys : deferred.keys().groups()) {
      if (isDue.test(keys.keyOid())) {
        check(keys);
      }
    }
  }

  private void check(KeyEvents keys) {
    new ReferentialActions(statements, transaction, new StatementTriggers(statements.triggers()))
        .check(keys);
    // A rollback to a savepoint may take back the rows that made the check pass.
    if (!transaction.hasSavepoints()) {
      transaction.deferredReferences().keys().remove(keys);
      keys.close();
    }
  }

  /** SET CONSTRAINTS; no names mean all. */
  public void set(List<String> names, boolean toDeferred) {
    DeferredReferences deferred = transaction.deferredReferences();
    if (names.isEmpty()) {
      deferred.setAll(toDeferred);
      if (!toDeferred) {
        run();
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

  /** A key of a partitioned table is checked as the keys of its partitions. */
  private void addWithParts(
      TableDescriptor table, IndexDescriptor key, Map<Long, ForeignKey.Timing> found) {
    found.put(key.oid(), key.timing());
    for (TableDescriptor child : PartitionTree.children(transaction.catalog(), table)) {
      PartitionTree.part(child, key.oid()).ifPresent(part -> addWithParts(child, part, found));
    }
  }

  /** The oids of all constraints of the name: different tables may have one each. */
  private Set<Long> constraints(String name, boolean toDeferred) {
    Map<Long, ForeignKey.Timing> found = new TreeMap<>();
    for (TableDescriptor table : transaction.catalog().tables(databaseId)) {
      if (table.hasConstraint(name)) {
        table.checks().stream()
            .filter(it -> it.name().equals(name))
            .forEach(_ -> found.put(0L, ForeignKey.Timing.NOT_DEFERRABLE));
        table.foreignKeys().stream()
            .filter(it -> it.name().equals(name))
            .forEach(it -> found.put(it.oid(), it.timing()));
        table.index(name).ifPresent(it -> addWithParts(table, it, found));
      }
      table
          .triggers()
          .named(name)
          .filter(it -> it.constraint() != null)
          .ifPresent(it -> found.put(it.oid(), it.timing()));
    }
    if (found.isEmpty()) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "constraint \"" + name + "\" does not exist");
    }
    if (toDeferred && found.values().stream().noneMatch(ForeignKey.Timing::isDeferrable)) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "constraint \"" + name + "\" is not deferrable");
    }
    return found.keySet();
  }
}
