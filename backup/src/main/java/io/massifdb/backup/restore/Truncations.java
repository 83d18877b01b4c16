package io.massifdb.backup.restore;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import java.util.List;

/// Finds a TRUNCATE in the history. It gives a table a new primary index, but so does DDL that
/// rewrites the rows. Such DDL changes the columns or the key, or at least keeps the number of
/// rows.
record Truncations(HistorySource source, Runnable cancelled) {
  /// @param table as it was at the source's moment; it still exists
  boolean hasOccurred(TableDescriptor table) {
    if (table.kind() != TableDescriptor.Kind.TABLE
        || table.isPartitioned()
        || source.today().table(table.id()).orElseThrow().primary().id() == table.primary().id()) {
      return false;
    }
    TableDescriptor before = table;
    for (Change change : source.laterVersions(KeySpans.of(KeySpan.of(CatalogKeys.of(table))))) {
      TableDescriptor after =
          (TableDescriptor) DescriptorCodec.decode(requireNonNull(change.value()));
      if (after.primary().id() != before.primary().id() && shape(after).equals(shape(before))) {
        long rows = count(after, change.at());
        if (rows == 0 || rows != count(before, change.at())) {
          return true;
        }
      }
      before = after;
    }
    return false;
  }

  private static List<Object> shape(TableDescriptor table) {
    return List.of(
        table.primary().columns(),
        Each.map(table.publicColumns(), it -> List.of(it.id(), it.type())));
  }

  private long count(TableDescriptor table, Timestamp at) {
    long[] rows = {0};
    source.forEachPage(
        KeySpans.of(TableLayout.of(table, "").primary().span()),
        at,
        cancelled,
        page -> rows[0] += page.size());
    return rows[0];
  }
}
