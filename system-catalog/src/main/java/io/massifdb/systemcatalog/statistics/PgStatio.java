package io.massifdb.systemcatalog.statistics;

import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;
import java.util.function.BiFunction;

/// The `pg_statio_` views. They list their relations, but the counts of blocks are NULL: a block of
/// RocksDB belongs to no one relation.
final class PgStatio extends ListedTable {
  private final Scope scope;
  private final BiFunction<Scope, DatabaseView, List<RelationView>> relations;

  PgStatio(
      Scope scope, String word, BiFunction<Scope, DatabaseView, List<RelationView>> relations) {
    super(scope.view("pg_statio", word));
    this.scope = scope;
    this.relations = relations;
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    relations.apply(scope, database).forEach(relation -> Scope.addRow(rows, relation));
  }
}
