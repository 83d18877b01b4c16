package io.massifdb.backup.restore;

import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Inheritance;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.statement.job.JobTransaction;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;

/// A dropped table that inherited from tables which still exist. It is restored without them, and
/// then inherits from them again.
///
/// @param parents those tables as they were at the moment
record FormerChild(TableDescriptor old, List<TableDescriptor> parents) {
  CatalogSnapshot detachedIn(CatalogSnapshot source) {
    List<Long> ids = Each.map(parents, TableDescriptor::id);
    return source.with(
        old.inheriting(it -> it.withParents(Each.filter(it.parentIds(), id -> !ids.contains(id)))));
  }

  void attach(JobTransaction transaction, Statement statement, IdMap ids) {
    CatalogSnapshot catalog = transaction.context().catalog();
    long id = ids.id(old.id());
    String name = Names.qualified(catalog.table(id).orElseThrow(), catalog);
    try {
      for (TableDescriptor then : parents) {
        TableDescriptor parent =
            catalog
                .table(then.id())
                .orElseThrow(() ->
                    new SqlException(
                        SqlState.UNDEFINED_TABLE,
                        "table \"" + then.name() + "\" was dropped during the restore"));
        Refill.requireSameColumns(then, parent);
        transaction.define("ALTER TABLE " + name + " INHERIT " + Names.qualified(parent, catalog));
      }
    } catch (SqlException e) {
      throw JobErrors.isTransient(e)
          ? e
          : e.withHint(
              "Restore table \"" + old.name() + "\" without its parents WITH new_table_name.");
    }
    transaction.change(statement, _ -> List.of(), it -> asDeclared(it, id, ids));
  }

  /// INHERIT has made all columns and constraints the table's own, and has put the parents last.
  private CatalogSnapshot asDeclared(CatalogSnapshot catalog, long id, IdMap ids) {
    TableDescriptor table = catalog.table(id).orElseThrow();
    Inheritance was = old.inheritance();
    List<Long> parentIds =
        Each.map(
            was.parentIds(),
            it -> Each.any(parents, parent -> parent.id() == it) ? it : (Long) ids.id(it));
    Inheritance now = table.inheritance();
    TableDescriptor declared =
        table.inheriting(_ ->
            new Inheritance(
                parentIds, now.childIds(), was.columns(), was.checks(), was.notNulls()));
    return catalog.with(
        InheritanceTree.withOrphansAdopted(catalog, declared).withVersion(table.version() + 1));
  }
}
