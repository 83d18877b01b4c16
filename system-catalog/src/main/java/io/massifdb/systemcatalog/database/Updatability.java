package io.massifdb.systemcatalog.database;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Which writes a relation accepts, whatever the privileges: `pg_relation_is_updatable` and
/// `pg_column_is_updatable`.
///
/// @param withTriggers whether INSTEAD OF triggers count
public record Updatability(DatabaseView database, boolean withTriggers) {
  public static final int UPDATE = 4;
  public static final int INSERT = 8;
  public static final int DELETE = 16;
  private static final int ALL = UPDATE | INSERT | DELETE;

  /// Returns the sum of the accepted writes; 0 if the oid is no relation's.
  public int ofRelation(long oid) {
    return writes(oid, _ -> true);
  }

  /// As in PostgreSQL, a column counts as updatable only if rows can also be deleted.
  public boolean ofColumn(long oid, long number) {
    return number > 0 && (writes(oid, it -> it == number) & (UPDATE | DELETE)) == (UPDATE | DELETE);
  }

  private int writes(long oid, Predicate<Integer> numbers) {
    RelationView relation = database.relation(oid).orElse(null);
    TableDescriptor view = relation == null ? null : relation.table();
    if (view == null || !view.isView()) {
      return relation != null && relation.kind() == RelationView.Kind.TABLE ? ALL : 0;
    }
    List<Integer> columnIds = Each.map(view.visibleColumns(), ColumnDescriptor::id);
    return through(view, Each.filter(columnIds, it -> numbers.test(view.columnNumber(it))));
  }

  /// The recursion ends because views in a cycle do not bind, and so have no base.
  private int through(TableDescriptor relation, List<Integer> columnIds) {
    if (!relation.isView()) {
      return ALL;
    }
    int writes =
        replaced(relation, Trigger.Event.UPDATE, UPDATE)
            | replaced(relation, Trigger.Event.INSERT, INSERT)
            | replaced(relation, Trigger.Event.DELETE, DELETE);
    ViewSources sources = database.sources(relation);
    TableDescriptor base = sources.base();
    if (base == null) {
      return writes;
    }
    List<Integer> below = new ArrayList<>();
    for (int id : columnIds) {
      Optional.ofNullable(sources.origins().get(id)).ifPresent(it -> below.add(it.columnId()));
    }
    return writes | (through(base, below) & (below.isEmpty() ? DELETE : ALL));
  }

  private int replaced(TableDescriptor view, Trigger.Event event, int write) {
    return withTriggers && view.triggers().replaces(event) ? write : 0;
  }
}
