package io.massifdb.sqlengine.constraint;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.execution.write.KeyEvents;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.execution.InternalExecutor;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import java.util.List;

/** When a transaction checks its foreign keys: SET CONSTRAINTS, and what is left at COMMIT. */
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
    transaction.deferredReferences().keys().groups().forEach(this::check);
  }

  private void check(KeyEvents keys) {
    new ReferentialActions(statements, transaction).check(keys);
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
    for (String name : names) {
      long keyOid = foreignKey(name).oid();
      deferred.set(keyOid, toDeferred);
      if (!toDeferred) {
        deferred.keys().groups().stream().filter(it -> it.keyOid() == keyOid).forEach(this::check);
      }
    }
  }

  private ForeignKey foreignKey(String name) {
    for (TableDescriptor table : transaction.catalog().tables(databaseId)) {
      for (ForeignKey key : table.foreignKeys()) {
        if (key.name().equals(name)) {
          if (!key.timing().isDeferrable()) {
            throw new SqlException(
                SqlState.WRONG_OBJECT_TYPE, "constraint \"" + name + "\" is not deferrable");
          }
          return key;
        }
      }
    }
    throw new SqlException(SqlState.UNDEFINED_OBJECT, "constraint \"" + name + "\" does not exist");
  }
}
