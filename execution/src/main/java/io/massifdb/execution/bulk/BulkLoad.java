package io.massifdb.execution.bulk;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.execution.write.row.DuplicateKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.JournalKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.ingest.Ingester;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/// Ingests the first rows of a table that only this transaction can see. Entries that arrive in key
/// order are sent at once; the others are sorted and sent by [#finish]. A small load becomes
/// ordinary writes. Reads go to the transaction and must not touch the table.
public final class BulkLoad extends LoadSink implements Load {
  private final TableLayout table;
  private final PrivateSpans spans;
  private final BulkServices services;

  /// The entries so far, while the load may still turn out small.
  private final List<KeyValue> puts = new ArrayList<>();

  private final List<KeyValue> inserts = new ArrayList<>();
  private long smallBytes;

  private final List<IndexLoad> indexes = new ArrayList<>();

  public BulkLoad(
      DataWrites transaction, TableLayout table, PrivateSpans spans, BulkServices services) {
    super(transaction);
    this.table = table;
    this.spans = spans;
    this.services = services;
  }

  @Override
  void put(Kind kind, Key key, byte[] value) {
    if (JournalKeys.contains(key)) {
      // Change streams find journal entries by their commit timestamp.
      transaction.write(Kind.ROW, key, value);
    } else {
      add(new KeyValue(key, value), puts);
    }
  }

  /// Reports a duplicate key with the error of the load's table, here or in [#finish].
  @Override
  public void insert(List<KeyValue> entries, Function<Key, SqlException> taken) {
    entries.forEach(this::insert);
  }

  void insert(KeyValue entry) {
    add(entry, inserts);
  }

  private void add(KeyValue entry, List<KeyValue> small) {
    if (!indexes.isEmpty()) {
      ingest(entry);
      return;
    }
    small.add(entry);
    smallBytes += entry.key().length() + valueOf(entry).length;
    if (smallBytes >= services.transactions().ingestBytesMin()) {
      beginIngestion();
    }
  }

  void beginIngestion() {
    Timestamp begin = spans.beginIngestion(table.indexes());
    table.indexes().forEach(index -> indexes.add(new IndexLoad(index, begin)));
    puts.forEach(this::ingest);
    inserts.forEach(this::ingest);
    puts.clear();
    inserts.clear();
  }

  private void ingest(KeyValue entry) {
    for (IndexLoad index : indexes) {
      if (index.span.contains(entry.key())) {
        index.add(entry.key(), valueOf(entry));
        return;
      }
    }
    throw new AssertionError("key " + entry.key() + " is of no index of " + table.name());
  }

  private static byte[] valueOf(KeyValue entry) {
    return Objects.requireNonNull(entry.value());
  }

  @Override
  public void finish() {
    if (!indexes.isEmpty()) {
      indexes.forEach(IndexLoad::finish);
      spans.endIngestion();
      return;
    }
    puts.forEach(entry -> transaction.write(Kind.ROW, entry.key(), valueOf(entry)));
    if (!inserts.isEmpty()) {
      transaction.insert(inserts, this::errorFor);
    }
  }

  private SqlException errorFor(Key duplicate) {
    return DuplicateKeys.error(table, duplicate, services.evaluation());
  }

  private void duplicate(Key key) {
    throw errorFor(key);
  }

  @Override
  public void close() {
    indexes.forEach(IndexLoad::close);
  }

  private final class IndexLoad {
    private final KeySpan span;
    private final Timestamp begin;
    private final Ingester ascending;
    private final EntrySorter others = services.sorter(table.indexes().size());
    private Key highest = Key.MIN;

    IndexLoad(IndexLayout index, Timestamp begin) {
      this.span = index.span();
      this.begin = begin;
      this.ascending = ingester(1);
    }

    private Ingester ingester(int pass) {
      return services.ingester(
          begin, BulkServices.ingestTimestamp(begin, pass), entry -> duplicate(entry.key()));
    }

    void add(Key key, byte[] value) {
      if (key.compareTo(highest) > 0) {
        highest = key;
        ascending.add(key, value);
      } else {
        others.add(key, value);
      }
    }

    void finish() {
      ascending.finish();
      try (Ingester rest = ingester(2)) {
        BulkServices.ingestSorted(others, rest, BulkLoad.this::duplicate, () -> {});
      }
    }

    void close() {
      ascending.close();
      others.close();
    }
  }
}
