package io.massifdb.sqlfrontend.system.statistics;

import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RelationView;
import io.massifdb.sqlfrontend.system.RowSet;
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
