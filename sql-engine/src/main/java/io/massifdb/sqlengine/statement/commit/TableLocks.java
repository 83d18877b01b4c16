package io.massifdb.sqlengine.statement.commit;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.tree.Only;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.sqllocks.lock.LockRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;

/// LOCK TABLE, which also locks the relations below a view and, without ONLY, a table's partitions.
public record TableLocks(
    SessionContext session,
    KvTransaction kv,
    CatalogView catalogView,
    TransactionLocks locks,
    PlanExecutor executor) {
  void take(Utility.LockTable lock) {
    LockOwner owner = locks.owner();
    int mark = owner.mark();
    while (true) {
      List<LockRequest> requests =
          lock.tables().stream().flatMap(name -> requests(name, lock).stream()).toList();
      // After a wait a name may mean another table.
      Set<LockRequest> wanted = Set.copyOf(requests);
      owner.release(Each.filter(owner.since(mark), it -> !wanted.contains(it)));
      if (locks.admitExplicit(requests, !lock.nowait())) {
        return;
      }
    }
  }

  private List<LockRequest> requests(SqlIdentifier name, Utility.LockTable lock) {
    LockMode mode = mode(lock.mode());
    // Authorizer checked the grants of the past, but a strong lock blocks current sessions.
    boolean checkAll = mode.isStrong() && kv.readsPast();
    Relation found =
        CatalogNames.relation(
                name.names, catalogView.catalog(), session.databaseId(), session.searchPath().all())
            .orElse(null);
    if (found instanceof SequenceDescriptor
        || (found instanceof TableDescriptor table
            && table.kind() == TableDescriptor.Kind.MATERIALIZED_VIEW)) {
      throw new SqlException(
              SqlState.WRONG_OBJECT_TYPE, "cannot lock relation \"" + found.name() + "\"")
          .withDetail("This operation is not supported for " + found.kindName() + "s.");
    }
    // This query finds the tables below views. The privileges are checked again after each wait.
    String query =
        "SELECT 1 FROM "
            + name.names.stream().map(Names::quoted).collect(Collectors.joining("."))
            + (mode.isStrong() ? " FOR UPDATE" : "");
    PlannedStatement read =
        executor.plans().withoutLocks(() -> executor.plans().of(query, List.of()));
    long named =
        CatalogNames.relation(
                name.names, catalogView.catalog(), session.databaseId(), session.searchPath().all())
            .map(Relation::id)
            .orElse(0L);
    executor.requireRights(
        Each.filter(
            read.accesses(),
            it -> checkAll || !(it instanceof Access.OnRelation on) || on.owner() != null));
    TableDescriptor relation = catalogView.catalog().table(named).orElse(null);
    if (relation != null && !relation.isView()) {
      Authorizer.checkLock(session.user().rights(), lock, relation);
      // Do not use the query's locks: it also reads the tables that policies name.
      return Each.map(
          name instanceof Only
              ? List.of(relation)
              : PartitionTree.withDescendants(catalogView.catalog(), relation),
          it -> LockName.object(it.id()).in(mode));
    }
    for (Access access : read.accesses()) {
      if (access instanceof Access.OnRelation on) {
        Owner owner = on.owner();
        Rights rights =
            owner == null ? session.user().rights() : session.user().rights().ofViewOwner(owner);
        catalogView
            .catalog()
            .table(on.relationId())
            .ifPresent(it -> Authorizer.checkLock(rights, lock, it));
      }
    }
    return Each.map(read.locks().tables(), it -> it.name().in(mode));
  }

  private static LockMode mode(String words) {
    return Arrays.stream(LockMode.values())
        .filter(it -> it.name().replace('_', ' ').equalsIgnoreCase(words))
        .findFirst()
        .orElseThrow(() ->
            new SqlException(SqlState.SYNTAX_ERROR, "unrecognized lock mode \"" + words + "\""));
  }
}
