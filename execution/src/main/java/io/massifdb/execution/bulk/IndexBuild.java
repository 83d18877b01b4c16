package io.massifdb.execution.bulk;

import io.massifdb.catalog.layout.EntryEncoder;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.InvertedLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.execution.vectorindex.RowPoints;
import io.massifdb.execution.vectorindex.TreeBuild;
import io.massifdb.execution.write.row.DuplicateKeys;
import io.massifdb.execution.write.row.IndexedRows;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.txnlayer.ingest.Ingester;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Builds an index from one snapshot of its table: scans, sorts, ingests.
public final class IndexBuild implements AutoCloseable {
  private static final int REPORT_ENTRIES = 1024;

  private final TableLayout table;
  private final IndexLayout index;
  private final BulkServices services;
  private final Listener listener;
  private final EntrySorter sorter;

  /// Null unless the index is a vector index.
  private @Nullable TreeBuild tree;

  private long entries;
  private int unreported;

  /// Receives progress reports.
  public interface Listener {
    void scanned(long rows);

    void loadingBegins(long entries);

    void loaded(long entries);
  }

  public IndexBuild(TableLayout table, int indexId, BulkServices services, Listener listener) {
    this.table = table;
    this.index = table.index(indexId);
    this.services = services;
    this.listener = listener;
    this.sorter = services.sorter(1);
  }

  /// Reads the whole table. False if the index must be filled by ordinary writes, as when the table
  /// is too small for ingestion to pay.
  public boolean scan(DataAccess data) {
    if (index.excludes()) {
      return false; // each row must be checked against the entries before it
    }
    OptionalLong few =
        TableProbe.countIfSmall(table, data, services.transactions().ingestBytesMin());
    if (few.isPresent()) {
      listener.scanned(few.getAsLong());
      return false;
    }
    KeySpans all = KeySpans.of(table.primary().span());
    VectorLayout vectors = index.vectors();
    if (vectors != null) {
      tree =
          new TreeBuild(
              vectors,
              services.memory(),
              services.spill(),
              () -> services.sorter(2),
              services.cancelled());
      new RowPoints(table, index, services.evaluation()).read(data, all, tree::add, this::scanned);
      entries = tree.rows();
      return true;
    }
    EntryEncoder encoder = new EntryEncoder(table, index);
    SortedEntries.Visitor sink =
        (key, value) -> {
          Work.checkpoint();
          sorter.add(key, value);
        };
    new IndexedRows(table, index, encoder.inputs(), services.evaluation())
        .read(data, all, rows -> entries += encoder.encode(rows, sink), this::scanned);
    return true;
  }

  private void scanned(long rows) {
    listener.scanned(rows);
    services.cancelled().run();
  }

  private @Nullable Object[] decode(IndexLayout layout, KeyValue entry) {
    @Nullable Object[] row = new @Nullable Object[table.columns().size()];
    layout.decode(entry.key().bytes(), Objects.requireNonNull(entry.value()), row);
    return row;
  }

  /// Ingests into an index that nobody else can see.
  public void load(PrivateSpans spans) {
    Timestamp begin = spans.beginIngestion(List.of(index));
    load(begin, BulkServices.ingestTimestamp(begin, 1), entry -> duplicate(entry.key()));
    spans.endIngestion();
  }

  /// Ingests into an index that writers have maintained since before the snapshot.
  ///
  /// @param changedRows receives the primary key of each row whose entry was skipped because a
  ///   writer touched its key; it must read the row again and write its entry
  public void loadBesideWriters(Timestamp snapshot, Consumer<Key> changedRows) {
    load(snapshot, null, entry -> changedRows.accept(rowKey(entry)));
  }

  private Key rowKey(KeyValue entry) {
    InvertedLayout inverted = index.inverted();
    return inverted == null
        ? table.primary().key(decode(index, entry))
        : inverted.rowKey(entry.key());
  }

  private void load(Timestamp snapshot, @Nullable Timestamp at, Consumer<KeyValue> collisions) {
    listener.loadingBegins(entries);
    if (tree != null) {
      loadTree(tree, snapshot, at);
    } else {
      try (Ingester ingester = services.ingester(snapshot, at, collisions)) {
        BulkServices.ingestSorted(sorter, ingester, this::duplicate, this::count);
      }
    }
    listener.loaded(unreported);
  }

  /// Writers touch no key of a tree, and each attempt of a job has its own generation. So only the
  /// head can collide, with that of an earlier attempt, whose tree is then complete and serves.
  private void loadTree(TreeBuild build, Timestamp snapshot, @Nullable Timestamp at) {
    try (Ingester ingester = services.ingester(snapshot, at, _ -> {})) {
      KeyValue head = build.write(snapshot.millis(), ingester::add, this::count);
      ingester.finish();
      if (head != null) {
        ingester.add(head.key(), Objects.requireNonNull(head.value()));
        ingester.finish();
      }
    }
  }

  private void count() {
    if (++unreported == REPORT_ENTRIES) {
      listener.loaded(unreported);
      unreported = 0;
      services.cancelled().run();
    }
  }

  private void duplicate(Key key) {
    throw DuplicateKeys.ofNewIndex(table, index, key, services.evaluation());
  }

  @Override
  public void close() {
    try (sorter) {
      if (tree != null) {
        tree.close();
      }
    }
  }
}
