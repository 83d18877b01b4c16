package io.massifdb.systemcatalog.statistics;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.RelationView.Kind;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Which relations a view lists: the word in the middle of `pg_stat_user_tables`.
enum Scope {
  ALL,
  SYS,
  USER;

  String view(String prefix, String relations) {
    return prefix + "_" + name().toLowerCase(Locale.ROOT) + "_" + relations;
  }

  List<RelationView> tables(DatabaseView database) {
    return of(database, EnumSet.of(Kind.TABLE, Kind.MATERIALIZED_VIEW));
  }

  List<RelationView> indexes(DatabaseView database) {
    return of(database, EnumSet.of(Kind.INDEX));
  }

  List<RelationView> sequences(DatabaseView database) {
    return of(database, EnumSet.of(Kind.SEQUENCE));
  }

  private List<RelationView> of(DatabaseView database, Set<Kind> kinds) {
    return database.relations().stream()
        .filter(it -> kinds.contains(it.kind()) && (this == ALL || it.isSystem() == (this == SYS)))
        .toList();
  }

  /// Starts a row with the columns that name the relation, and the table of an index.
  static RowSet.Row addRow(RowSet rows, RelationView relation) {
    RowSet.Row row = rows.add().set("schemaname", relation.schema());
    if (relation.index() != null && relation.descriptor() instanceof TableDescriptor table) {
      return row.set("relid", table.id())
          .set("relname", table.name())
          .set("indexrelid", relation.oid())
          .set("indexrelname", relation.name());
    }
    return row.set("relid", relation.oid()).set("relname", relation.name());
  }
}
