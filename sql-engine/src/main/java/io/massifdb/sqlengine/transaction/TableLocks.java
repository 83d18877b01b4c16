package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.backend.TableMode;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.plancache.PlannedStatement;
import io.massifdb.sqlengine.session.SessionContext;
import io.massifdb.sqlfrontend.bind.Access;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;

/**
 * LOCK TABLE, by the means of schema changes. The modes that keep writers away fence the table,
 * which keeps readers away too; the weaker ones use it, which keeps fences away.
 */
public record TableLocks(
    SessionContext session, SessionTransaction transaction, PlanExecutor executor) {
  void take(Statement.LockTable lock) {
    TableMode mode = mode(lock.mode());
    boolean excludes = mode == TableMode.ACCESS_EXCLUSIVE;
    // Authorizer saw the grants of the past, and a fence holds up the sessions of today.
    boolean checkAll = excludes && transaction.readsPast();
    Set<Long> tables = new TreeSet<>();
    for (SqlIdentifier name : lock.tables()) {
      // This query finds the tables below views. Authorizer has checked the named relation.
      String table = name.names.stream().map(Names::quoted).collect(Collectors.joining("."));
      PlannedStatement read =
          executor
              .plans()
              .of("SELECT 1 FROM " + table + (excludes ? " FOR UPDATE" : ""), List.of());
      long named =
          CatalogNames.relation(
                  name.names,
                  transaction.catalog(),
                  session.databaseId(),
                  session.searchPath().all())
              .map(Relation::id)
              .orElse(0L);
      executor.requireRights(
          Each.filter(read.accesses(), it -> checkAll || isNeededBelow(named, it)));
      tables.addAll(read.tables());
    }
    Runnable patience = patience(lock.nowait());
    if (!excludes) {
      transaction.touch(tables, _ -> mode, patience);
    } else if (transaction.fence(tables, patience)) {
      transaction.seen(); // a silent new attempt would go on without the fence
    }
  }

  /** Below a view with {@code security_invoker} the user needs the right to lock, not to read. */
  private static boolean isNeededBelow(long named, Access access) {
    return !(access instanceof Access.OnRelation on)
        || on.owner() != null
        || (on.relationId() != named && on.privilege().equals("update"));
  }

  private static TableMode mode(String mode) {
    return switch (mode) {
      case "access share" -> TableMode.ACCESS_SHARE;
      case "row share" -> TableMode.ROW_SHARE;
      case "row exclusive" -> TableMode.ROW_EXCLUSIVE;
      case "share update exclusive" -> TableMode.SHARE_UPDATE_EXCLUSIVE;
      case "share", "share row exclusive", "exclusive", "access exclusive" ->
          TableMode.ACCESS_EXCLUSIVE;
      default ->
          throw new SqlException(SqlState.SYNTAX_ERROR, "unrecognized lock mode \"" + mode + "\"");
    };
  }

  private Runnable patience(boolean nowait) {

    return () -> {
      session.interruption().check();
      if (nowait) {
        throw new SqlException(SqlState.LOCK_NOT_AVAILABLE, "could not obtain lock on relation");
      }
    };
  }
}
