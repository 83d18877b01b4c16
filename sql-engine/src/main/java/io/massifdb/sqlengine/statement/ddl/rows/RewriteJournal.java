package io.massifdb.sqlengine.statement.ddl.rows;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.catalog.publication.ReplicaIdentity;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.TransactionAccess;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.journal.JournalStep;
import io.massifdb.execution.journal.RowChange;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.plan.Locking;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.journal.RowVersions;
import io.massifdb.sqlengine.transaction.journal.SessionJournal;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Records the rows of one table whose values an ALTER TABLE changes. The statement may copy the
/// table or update it several times, so this class compares the rows before and after it. It pairs
/// them by the text of their keys, which most changes of type keep.
final class RewriteJournal implements AutoCloseable {
  /// The last byte of a sort key.
  private static final byte OLD = 0;

  private static final byte NEW = 1;

  private final SessionTransaction transaction;
  private final SessionJournal journal;
  private final CatalogSnapshot before;
  private final TableDescriptor older;
  private final EntrySorter sorter;

  /// The older version's columns by which rows are paired.
  private final List<ColumnDescriptor> pairing;

  /// False if the statement computes only values that are not published, such as generated columns.
  private final boolean compares;

  /// @param rekeyed whether the rows get new keys, so that a hidden key does not pair them
  RewriteJournal(
      SessionTransaction transaction,
      SessionJournal journal,
      CatalogSnapshot before,
      long tableId,
      boolean rekeyed,
      EntrySorter sorter) {
    this.transaction = transaction;
    this.journal = journal;
    this.before = before;
    this.sorter = sorter;
    TableDescriptor old = before.table(tableId).orElseThrow();
    TableDescriptor table = transaction.catalog().table(tableId).orElseThrow();
    this.older = old;
    Predicate<ColumnDescriptor> stays =
        it -> !(rekeyed && it.hidden()) && RowVersions.counterpart(it, table) != null;
    List<ColumnDescriptor> key = Each.map(old.primary().columnIds(), id -> old.column(id));
    this.pairing = Each.all(key, stays) ? key : Each.filter(sent(old), stays);
    this.compares = rekeyed || !sent(old).equals(sent(table));
  }

  private static List<ColumnDescriptor> sent(TableDescriptor table) {
    return Each.filter(table.visibleColumns(), it -> !it.isGenerated());
  }

  void readOldRows() {
    if (compares) {
      sort(older, pairing, OLD);
    }
  }

  void recordDifferences() {
    CatalogSnapshot catalog = transaction.catalog();
    TableDescriptor table = catalog.table(older.id()).orElseThrow();
    JournalEntry heading = journal.rewriteHeading(table.id(), before);
    JournalStep step = journal.nextStep(data());
    // Always write an entry; without one, a stream would compare the table versions itself.
    step.write(table.id(), heading);
    if (!compares) {
      return;
    }
    sort(table, Each.map(pairing, it -> requireNonNull(RowVersions.counterpart(it, table))), NEW);
    if (ReplicaIdentity.columnIds(older).isEmpty()) {
      boolean[] differs = {false};
      forEachDifference(table, _ -> differs[0] = true);
      if (differs[0]) {
        reload(table, heading.descriptors());
      }
      return;
    }
    JournalStep.Rows rows = step.rows(table.id(), heading);
    forEachDifference(table, rows::add);
    rows.flush();
  }

  /// Without a replica identity, a consumer can only be given the whole table again.
  private void reload(TableDescriptor table, List<Descriptor> descriptors) {
    for (PublishedTable published : PublishedTable.of(older, before)) {
      Set<Publication.Action> actions = published.publication().actions();
      if (actions.contains(Publication.Action.UPDATE)
          && (published.sentAs().id() != table.id()
              || !actions.contains(Publication.Action.TRUNCATE))) {
        ReplicaIdentity.require(Publication.Action.UPDATE, older, before);
      }
    }
    JournalStep step = journal.nextStep(data());
    step.write(table.id(), JournalEntry.of(JournalEntry.Kind.RELOAD, descriptors));
    JournalStep.Rows rows =
        step.rows(table.id(), JournalEntry.of(JournalEntry.Kind.ROWS, descriptors));
    scan(TableLayout.of(table, ""), row -> rows.add(new RowChange(null, row, true)));
    rows.flush();
  }

  private void sort(TableDescriptor table, List<ColumnDescriptor> columns, byte side) {
    TableLayout layout = TableLayout.of(table, "");
    scan(
        layout,
        stored -> {
          @Nullable Object[] row = RowVersions.decode(layout, stored);
          ByteWriter key = new ByteWriter(32);
          for (ColumnDescriptor column : columns) {
            String text = RowVersions.text(row[table.ordinal(column.id())], column);
            key.writeString(text == null ? "" : "=" + text);
          }
          key.writeByte(side);
          ByteWriter value = new ByteWriter(64);
          value.writeInt(stored.key().length());
          value.writeBytes(stored.key().bytes());
          value.writeBytes(requireNonNull(stored.value()));
          sorter.add(new Key(key.toBytes()), value.toBytes());
        });
  }

  private void forEachDifference(TableDescriptor table, Consumer<RowChange> differences) {
    TableLayout oldLayout = TableLayout.of(older, "");
    TableLayout layout = TableLayout.of(table, "");
    List<ColumnDescriptor> columns = sent(table);
    Supplier<@Nullable KeyValue> sorted = sorter.cursor();
    KeyValue next = sorted.get();
    while (next != null) {
      // Old rows share a sort key only if they are equal in all columns, so one stands for all.
      Key group = withoutSide(next.key());
      KeyValue old = stored(next);
      long unpaired = 0;
      for (; next != null && withoutSide(next.key()).equals(group); next = sorted.get()) {
        Work.checkpoint();
        if (next.key().bytes()[group.length()] == OLD) {
          unpaired++;
        } else if (unpaired == 0) {
          differences.accept(new RowChange(null, stored(next), true));
        } else {
          unpaired--;
          KeyValue row = stored(next);
          if (!RowVersions.showSame(
              columns,
              table,
              RowVersions.decode(layout, row),
              older,
              RowVersions.decode(oldLayout, old))) {
            differences.accept(new RowChange(old, row, true));
          }
        }
      }
      for (; unpaired > 0; unpaired--) {
        differences.accept(new RowChange(old, null, true));
      }
    }
  }

  private static Key withoutSide(Key sortKey) {
    return new Key(Arrays.copyOf(sortKey.bytes(), sortKey.length() - 1));
  }

  private static KeyValue stored(KeyValue sorted) {
    ByteReader in = new ByteReader(requireNonNull(sorted.value()));
    return new KeyValue(new Key(in.readBytes(in.readInt())), in.readBytes(in.remaining()));
  }

  private void scan(TableLayout layout, Consumer<KeyValue> action) {
    transaction.open().beginStatement();
    try (DataAccess.Chunks chunks =
        data().scan(KeySpans.of(layout.primary().span()), false, null, 0, Locking.NONE)) {
      for (DataAccess.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        Work.checkpoint();
        chunk.pairs().forEach(action);
      }
    }
  }

  private DataAccess data() {
    return new TransactionAccess(transaction.open(), false, true, null);
  }

  @Override
  public void close() {
    sorter.close();
  }
}
