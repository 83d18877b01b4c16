package io.massifdb.sqlengine.statement.ddl.job;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.transaction.SchemaWork;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/// The states in which a DDL statement leaves the indexes that it creates and drops.
public final class IndexStates {
  /// The name prefix of dropped indexes that are still maintained.
  private static final String RETIRED = "........dropped.";

  /// The name prefix of a copy that will replace an index. The id of that index follows.
  private static final String REBUILT = "........rebuilt.";

  private IndexStates() {}

  /// Turns the change of a REINDEX into one that adds a copy beside each index.
  public static SchemaChange rebuiltBeside(
      CatalogSnapshot before, SchemaChange change, LongSupplier newOid) {
    CatalogSnapshot catalog = change.catalog();
    for (SchemaChange.NewIndex each : change.newIndexes()) {
      TableDescriptor table = catalog.table(each.tableId()).orElseThrow();
      IndexDescriptor fresh = table.findIndex(each.indexId()).orElseThrow();
      IndexDescriptor old =
          before.table(table.id()).flatMap(it -> it.index(fresh.name())).orElseThrow();
      IndexDescriptor copy =
          fresh.asCopy(newOid.getAsLong(), REBUILT + old.id()).withState(SchemaState.DELETE_ONLY);
      catalog = catalog.with(table.withoutIndex(fresh.id()).withIndex(old).withIndex(copy));
    }
    return new SchemaChange(
        catalog,
        Each.filter(
            change.effects(),
            it -> it instanceof SchemaChange.NewIndex || it instanceof SchemaChange.Notice));
  }

  /// The id of the index that this copy will replace.
  static OptionalInt replacedBy(IndexDescriptor index) {
    return index.name().matches(Pattern.quote(REBUILT) + "\\d{1,9}")
        ? OptionalInt.of(Integer.parseInt(index.name().substring(REBUILT.length())))
        : OptionalInt.empty();
  }

  /// Makes a filled index public. A copy takes the name and oid of its original, which is retired.
  static TableDescriptor published(TableDescriptor table, IndexDescriptor index) {
    OptionalInt replaced = replacedBy(index);
    if (replaced.isEmpty()) {
      return table.withIndex(index.withState(SchemaState.PUBLIC));
    }
    IndexDescriptor old =
        table
            .findIndex(replaced.getAsInt())
            .filter(it ->
                it.state().isPublic()
                    && it.columns().equals(index.columns())
                    && it.id() != table.primary().id())
            .orElse(null);
    return old == null
        ? table.withIndex(retired(index))
        : table
            .withoutIndex(old.id())
            .withIndex(
                old.withId(index.id())
                    .withPredicateChanged(index.predicateChanged())
                    .withZoneRules(index.zoneRules()))
            .withIndex(retired(old.asCopy(index.oid(), old.name())));
  }

  private static IndexDescriptor retired(IndexDescriptor index) {
    return index.withName(RETIRED + index.id() + "........").withState(SchemaState.WRITE_ONLY);
  }

  /// Makes new indexes public at once on tables that no other transaction can be using.
  public static CatalogSnapshot publicWhereOwn(SchemaChange change, Set<Long> created) {
    CatalogSnapshot catalog = change.catalog();
    for (SchemaChange.NewIndex index : change.newIndexes()) {
      if (created.contains(index.tableId())) {
        catalog = withState(catalog, index, SchemaState.PUBLIC);
      }
    }
    return catalog;
  }

  /// Retires dropped indexes instead of removing them. Other transactions may still read such an
  /// index, so it is maintained under a reserved name until none does.
  public static CatalogSnapshot retiring(
      CatalogSnapshot committed,
      CatalogSnapshot before,
      CatalogSnapshot after,
      boolean concurrent,
      List<SchemaWork> work,
      String sql) {
    CatalogSnapshot result = after;
    for (TableDescriptor changed : after.tablesChangedSince(before)) {
      TableDescriptor table = changed;
      TableDescriptor old = before.table(table.id()).orElse(null);
      if (old == null
          || !(concurrent
              || table.isShapedAs(old)) // the table is locked, so nobody reads the index
          || committed.table(old.id()).isEmpty()) {
        continue;
      }
      for (IndexDescriptor index : old.publicIndexes()) {
        if (table.findIndex(index.id()).isEmpty()) {
          // The columns that store its expressions stay as long as the index does.
          table = table.withColumns(old.columns()).withIndex(retired(index));
          SchemaChange.NewIndex dropped = new SchemaChange.NewIndex(old.id(), index.id());
          work.add(new SchemaWork.RetireIndex(dropped, sql));
          result = result.with(table);
        }
      }
    }
    return result;
  }

  /// Whether a non-public index is being dropped rather than built.
  static boolean isRetired(IndexDescriptor index) {
    return index.name().startsWith(RETIRED);
  }

  /// Whether no statement has ever read the index, so that it can be removed in one step.
  static boolean isBeingBuilt(IndexDescriptor index) {
    return !index.state().isPublic() && !isRetired(index);
  }

  private static CatalogSnapshot withState(
      CatalogSnapshot catalog, SchemaChange.NewIndex index, SchemaState state) {
    TableDescriptor table = catalog.table(index.tableId()).orElseThrow();
    IndexDescriptor descriptor = table.findIndex(index.indexId()).orElseThrow();
    return catalog.with(
        table.withIndex(descriptor.withState(state)).withVersion(table.version() + 1));
  }
}
