package io.massifdb.execution.bulk;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.txnlayer.ScanSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A load that begins as ordinary writes and can be diverted to spare indexes, which no catalog has
/// yet. The entries of an index and of its spare differ only in the prefix of their keys.
public final class DivertedLoad implements AutoCloseable {
  private final List<IndexLayout> indexes;

  /// The entries written before [#divert].
  private final List<KeyValue> written = new ArrayList<>();

  private final List<Route> routes = new ArrayList<>();
  private long writtenBytes;
  private @Nullable BulkLoad load;

  private record Route(KeySpan own, KeySpan spare, boolean unique) {}

  public DivertedLoad(TableLayout table) {
    this.indexes = table.indexes();
  }

  public long writtenBytes() {
    return writtenBytes;
  }

  public DataWrites over(DataWrites writes) {
    return new LoadSink(writes) {
      @Override
      void put(Kind kind, Key key, byte[] value) {
        add(new KeyValue(key, value));
        if (load == null) {
          transaction.write(kind, key, value);
        }
      }

      @Override
      public void insert(List<KeyValue> entries, Function<Key, SqlException> taken) {
        entries.forEach(DivertedLoad.this::add);
        if (load == null) {
          transaction.insert(entries, taken);
        }
      }
    };
  }

  private void add(KeyValue entry) {
    byte[] value = requireNonNull(entry.value());
    if (load == null) {
      written.add(entry);
      writtenBytes += entry.key().length() + value.length;
      return;
    }
    for (Route route : routes) {
      if (route.own.contains(entry.key())) {
        load.put(DataWrites.Kind.ROW, moved(entry.key(), route.own, route.spare), value);
        return;
      }
    }
    throw new AssertionError("key " + entry.key() + " is of no index of the loaded table");
  }

  private static Key moved(Key key, KeySpan from, KeySpan to) {
    int rest = key.length() - from.start().length();
    byte[] bytes = Arrays.copyOf(to.start().bytes(), to.start().length() + rest);
    System.arraycopy(key.bytes(), from.start().length(), bytes, to.start().length(), rest);
    return new Key(bytes);
  }

  /// Switches to ingestion, and also ingests the entries written so far.
  ///
  /// @param spare the table with other ids for its indexes, in the same order
  public void divert(TableLayout spare, BulkLoad into) {
    for (int i = 0; i < indexes.size(); i++) {
      routes.add(
          new Route(indexes.get(i).span(), spare.indexes().get(i).span(), indexes.get(i).unique()));
    }
    load = into;
    into.beginIngestion();
    written.forEach(this::add);
  }

  public void finish() {
    requireNonNull(load).finish();
  }

  /// Copies the entries of the finished spare indexes to the table's own.
  ///
  /// @param taken gives the error for a duplicate key
  public void writeBack(DataAccess data, Function<Key, SqlException> taken) {
    Set<Key> present = new HashSet<>(Each.map(written, KeyValue::key));
    for (Route route : routes) {
      try (DataReads.Chunks chunks = data.reads().scan(ScanSpec.all(route.spare))) {
        for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
          Work.checkpoint();
          List<KeyValue> entries =
              chunk.pairs().stream()
                  .map(it -> new KeyValue(moved(it.key(), route.spare, route.own), it.value()))
                  .filter(it -> !present.contains(it.key()))
                  .toList();
          if (!route.unique) {
            entries.forEach(it -> data.writes().write(DataWrites.Kind.ENTRY, it.key(), it.value()));
            continue;
          }
          data.writes().insert(entries, taken);
        }
      }
    }
  }

  @Override
  public void close() {
    if (load != null) {
      load.close();
    }
  }
}
