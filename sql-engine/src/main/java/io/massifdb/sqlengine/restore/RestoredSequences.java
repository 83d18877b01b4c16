package io.massifdb.sqlengine.restore;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.ddl.backup.Manifest;
import io.massifdb.ddl.restore.IdMap;
import io.massifdb.ddl.restore.Selection;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlengine.sequence.SavedPositions;
import io.massifdb.sqlengine.session.SqlServices;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sets the restored sequences to where the backup that covers the moment found them. If one was set
 * by hand around the moment, that may lie behind the values in use at the moment. It then goes
 * beyond its position in the backup before, and beyond the columns that draw from it.
 */
final class RestoredSequences {
  private final SqlServices services;
  private final CatalogSnapshot restored;
  private final Runnable cancelled;

  /**
   * @param restored the catalog that will be published; the rows are in place
   */
  RestoredSequences(SqlServices services, CatalogSnapshot restored, Runnable cancelled) {
    this.services = services;
    this.restored = restored;
    this.cancelled = cancelled;
  }

  void set(Selection selection, IdMap ids, List<Manifest> layers, Timestamp moment) {
    SavedPositions saved = new SavedPositions(layers.getLast().systemEntries());
    boolean between = layers.size() > 1 && moment.isBefore(layers.getLast().end());
    SavedPositions before =
        between ? new SavedPositions(layers.get(layers.size() - 2).systemEntries()) : saved;
    for (Relation relation : selection.chosen().relations()) {
      if (relation instanceof SequenceDescriptor old
          && restored.relation(ids.id(old.id())).orElse(null) instanceof SequenceDescriptor copy) {
        cancelled.run();
        SequencePosition position = saved.of(old);
        if (saved.wasSetSince(before, old)) {
          position = beyondColumns(copy, further(copy, position, before.of(old)));
        }
        if (!position.equals(new SequencePosition(copy.start(), false))) {
          services.sequences().set(copy, position);
        }
      }
    }
  }

  private static SequencePosition further(
      SequenceDescriptor sequence, SequencePosition one, SequencePosition other) {
    if (one.value() == other.value()) {
      return one.called() ? one : other;
    }
    return (one.value() > other.value()) == (sequence.increment() > 0) ? one : other;
  }

  private SequencePosition beyondColumns(SequenceDescriptor sequence, SequencePosition position) {
    SequencePosition[] furthest = {position};
    for (Relation relation : restored.relations()) {
      if (!(relation instanceof TableDescriptor table) || table.isView()) {
        continue;
      }
      for (ColumnDescriptor column : table.publicColumns()) {
        if (column.type().kind().isInteger() && drawsFrom(table, column, sequence)) {
          forEachValue(
              table,
              column,
              value -> {
                if (value >= sequence.minimum() && value <= sequence.maximum()) {
                  furthest[0] = further(sequence, furthest[0], new SequencePosition(value, true));
                }
              });
        }
      }
    }
    return furthest[0];
  }

  private static boolean drawsFrom(
      TableDescriptor table, ColumnDescriptor column, SequenceDescriptor sequence) {
    return column.ownedSequenceId() == sequence.id()
        || (column.defaultSql() != null
            && Definition.of(table, column.id()).dependsOn(sequence.id(), 0));
  }

  private void forEachValue(TableDescriptor table, ColumnDescriptor column, LongConsumer action) {
    IndexLayout primary = TableLayout.of(table, "").primary();
    @Nullable Object[] row = new @Nullable Object[table.columns().size()];
    int ordinal = table.ordinal(column.id());
    Transaction reader = services.transactions().begin(IsolationLevel.REPEATABLE_READ, true);
    try {
      Publishing.forEach(
          reader,
          ScanSpec.all(primary.span()),
          pair -> {
            Work.checkpoint();
            cancelled.run();
            primary.decode(pair.key().bytes(), requireNonNull(pair.value()), row);
            if (row[ordinal] instanceof Long value) {
              action.accept(value);
            }
          });
    } finally {
      reader.rollback();
    }
  }
}
