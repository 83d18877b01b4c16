package io.massifdb.sqlengine.statement.ddl.job;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockOwner;
import io.massifdb.sqllocks.lock.LockRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The waits and locks that a pending detach needs before it is finalized.
public final class DetachSteps {
  private DetachSteps() {}

  public static TableDescriptor partition(Ddl.Alter detach, DdlContext context) {
    return context.table(((AlterAction.DetachPartition) detach.actions().getFirst()).name());
  }

  public static List<TableDescriptor> finalizedBy(Statement statement, DdlContext context) {
    List<TableDescriptor> tables = new ArrayList<>();
    if (statement instanceof Ddl.Alter alter) {
      for (AlterAction action : alter.actions()) {
        if (action instanceof AlterAction.DetachPartition detach && detach.finalizes()) {
          tables.add(context.table(detach.name()));
        }
      }
    }
    return tables;
  }

  /// Waits for the transactions that reach the table through its parent. Writers of the tables that
  /// it references do so when they look for child rows, and a REPEATABLE READ transaction may still
  /// become such a writer.
  public static void awaitOlderUsers(
      TableDescriptor leaving, CatalogSnapshot catalog, LockOwner owner) {
    leaving.foreignKeys().stream()
        .flatMap(it -> catalog.table(it.referencedTableId()).stream())
        .flatMap(it -> PartitionTree.subtree(catalog, it).stream())
        .map(TableDescriptor::id)
        .distinct()
        .forEach(id -> owner.awaitOlderUsers(id, false, leaving.databaseId()));
    owner.awaitOlderUsers(leaving.partitioning().leavesId(), true, 0);
    // PostgreSQL waits for the users of the tables that refer to the parent too.
    catalog
        .referencing(leaving.partitioning().leavesId())
        .forEach(it -> owner.awaitOlderUsers(it.id(), true, 0));
    // The partition's own writers may have deferred checks of the parent's keys.
    PartitionTree.subtree(catalog, leaving).forEach(it -> owner.awaitOlderUsers(it.id(), false, 0));
  }

  /// Returns the locks that keep the last step from failing an uncommitted GRANT on the parent or
  /// the partition.
  public static List<LockRequest> definitions(long tableId, CatalogSnapshot catalog) {
    return catalog.table(tableId).stream()
        .flatMap(it -> Stream.of(it.partitioning().leavesId(), it.id()))
        .map(id -> LockName.definition(id).in(LockMode.EXCLUSIVE))
        .toList();
  }
}
