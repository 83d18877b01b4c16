package io.massifdb.execution.check;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.bulk.BulkServices;
import io.massifdb.execution.check.Problem.Kind;
import io.massifdb.execution.spill.EntrySorter;
import io.massifdb.execution.write.row.ExclusionCheck;
import io.massifdb.execution.write.row.IndexValues;
import io.massifdb.execution.write.row.RowText;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.txnlayer.ScanSpec;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks the indexes of a table. One scan of the rows computes the entries that the indexes should
/// have. They are sorted, on disk if need be, and merged with a scan of each index.
public final class IndexCheck {
  private final TableLayout table;
  private final List<IndexLayout> indexes;
  private final List<IndexLayout> vectorIndexes;
  private final DataAccess data;
  private final BulkServices services;
  private final RowText text;
  private final Consumer<Problem> report;

  public IndexCheck(
      TableLayout table, DataAccess data, BulkServices services, Consumer<Problem> report) {
    this.table = table;
    // An index that a job is building or dropping is incomplete by design.
    List<IndexLayout> complete = Each.filter(table.secondaries(), it -> it.state().isPublic());
    this.indexes = Each.filter(complete, it -> it.vectors() == null);
    this.vectorIndexes = Each.filter(complete, it -> it.vectors() != null);
    this.data = data;
    this.services = services;
    this.text = new RowText(table, services.evaluation());
    this.report = report;
  }

  /// Returns whether all rows could be decoded.
  public boolean run() {
    List<EntrySorter> expected =
        indexes.stream().map(_ -> services.sorter(indexes.size())).toList();
    try {
      boolean readable = scanRows(expected);
      for (int i = 0; i < indexes.size(); i++) {
        try (Entries stored = new Entries(data, indexes.get(i), services.cancelled())) {
          Merge merge = new Merge(indexes.get(i), stored);
          expected.get(i).drain(merge::expect);
          merge.finish();
        }
      }
      if (readable) {
        indexes.stream().filter(IndexLayout::excludes).forEach(this::checkExclusion);
        vectorIndexes.forEach(it -> new VectorIndexCheck(table, it, data, services, report).run());
      }
      return readable;
    } finally {
      expected.forEach(EntrySorter::close);
    }
  }

  private void checkExclusion(IndexLayout index) {
    IndexValues values = new IndexValues(table, List.of(index), services.evaluation());
    ExclusionCheck exclusion = new ExclusionCheck(table, index, data, services.evaluation());
    BiConsumer<@Nullable Object[], @Nullable Object[]> conflicts =
        (row, rival) ->
            report.accept(
                new Problem(
                    Kind.EXCLUSION_VIOLATION,
                    index.name(),
                    text.key(row),
                    "The row conflicts with row " + text.key(rival) + "."));
    try (Entries rows = new Entries(data, table.primary(), services.cancelled())) {
      long count = 0;
      for (KeyValue stored = rows.next(); stored != null; stored = rows.next()) {
        @Nullable Object[] row = requireNonNull(decode(table.primary(), stored));
        values.ofStored(row);
        exclusion.note(row);
        if (++count % Batch.CAPACITY == 0) {
          exclusion.findAmongNoted(conflicts);
        }
      }
    }
    exclusion.findAmongNoted(conflicts);
  }

  private boolean scanRows(List<EntrySorter> expected) {
    IndexValues values = new IndexValues(table, indexes, services.evaluation());
    boolean readable = true;
    try (Entries rows = new Entries(data, table.primary(), services.cancelled())) {
      for (KeyValue stored = rows.next(); stored != null; stored = rows.next()) {
        @Nullable Object[] row = decode(table.primary(), stored);
        if (row == null) {
          readable = false;
          reportUnreadable(Kind.UNREADABLE_ROW, table.primary(), stored);
          continue;
        }
        values.ofStored(row);
        for (int i = 0; i < indexes.size(); i++) {
          IndexLayout index = indexes.get(i);
          for (Key key : table.keys(index, row)) {
            expected.get(i).add(key, index.value(row));
          }
        }
      }
    }
    return readable;
  }

  /// Null if the bytes are no entry of the index.
  private @Nullable Object @Nullable [] decode(IndexLayout index, KeyValue entry) {
    @Nullable Object[] row = new @Nullable Object[table.columns().size()];
    try {
      index.decode(entry.key().bytes(), requireNonNull(entry.value()), row);
      return row;
    } catch (RuntimeException | AssertionError _) {
      // The codecs trust their input, so damaged bytes can fail in any way.
      services.cancelled().run();
      return null;
    }
  }

  private void reportUnreadable(Kind kind, IndexLayout index, KeyValue entry) {
    String key = "\\x" + HexFormat.of().formatHex(entry.key().bytes());
    report.accept(new Problem(kind, index.name(), key, "The stored bytes cannot be decoded."));
  }

  /// Walks the expected and the stored entries of one index side by side.
  private final class Merge {
    private final IndexLayout index;
    private final Entries entries;
    private @Nullable KeyValue stored;

    /// The first expected entry with the current key. Only duplicates have the same key.
    private @Nullable KeyValue first;

    private boolean matched;

    Merge(IndexLayout index, Entries entries) {
      this.index = index;
      this.entries = entries;
      this.stored = entries.next();
    }

    void expect(Key key, byte[] value) {
      KeyValue expected = new KeyValue(key, value);
      if (first != null && first.key().equals(key)) {
        reportDuplicate(first, expected);
      } else {
        endKey();
        reportGhostsBefore(key);
        first = expected;
        matched = false;
      }
      matched |= stored != null && stored.key().equals(key) && hasValue(stored, value);
    }

    void finish() {
      endKey();
      reportGhostsBefore(index.span().end());
    }

    /// Equal values can have different bytes after an attribute was added to their composite type.
    private boolean hasValue(KeyValue entry, byte[] value) {
      if (Arrays.equals(entry.value(), value)) {
        return true;
      }
      @Nullable Object[] row = decode(index, entry);
      return row != null && Arrays.equals(index.value(row), value);
    }

    private void endKey() {
      if (first == null) {
        return;
      }
      if (stored == null || !stored.key().equals(first.key())) {
        @Nullable Object[] row = row(first);
        report(Kind.MISSING_ENTRY, row, "The index lacks the entry " + contents(row) + ".");
        return;
      }
      if (!matched) {
        @Nullable Object[] row = row(first);
        @Nullable Object[] found = decode(index, stored);
        String has = found == null ? "undecodable bytes" : contents(found);
        report(Kind.WRONG_ENTRY, row, "The index has %s for %s.".formatted(has, contents(row)));
      }
      stored = entries.next();
    }

    private void reportGhostsBefore(Key key) {
      while (stored != null && stored.key().compareTo(key) < 0) {
        @Nullable Object[] row = decode(index, stored);
        if (row == null) {
          reportUnreadable(Kind.GHOST_ENTRY, index, stored);
        } else {
          report(Kind.GHOST_ENTRY, row, "No row matches the entry " + contents(row) + ".");
        }
        stored = entries.next();
      }
    }

    private void reportDuplicate(KeyValue one, KeyValue other) {
      @Nullable Object[] row = row(other);
      report(
          Kind.DUPLICATE_KEY,
          row,
          "Row %s has the key %s too."
              .formatted(text.key(row(one)), text.columns(index.keyOrdinals(), row)));
    }

    private @Nullable Object[] row(KeyValue expected) {
      return requireNonNull(decode(index, expected));
    }

    private String contents(@Nullable Object[] row) {
      if (index.inverted() != null) {
        return "of a term of " + text.key(row);
      }
      return text.columns(
          Stream.concat(index.keyOrdinals().stream(), index.valueOrdinals().stream())
              .distinct()
              .toList(),
          row);
    }

    private void report(Kind kind, @Nullable Object[] row, String detail) {
      report.accept(new Problem(kind, index.name(), text.key(row), detail));
    }
  }

  /// The stored entries of one index in key order, read a chunk at a time.
  static final class Entries implements AutoCloseable {
    private final DataReads.Chunks chunks;
    private final Runnable cancelled;
    private Iterator<KeyValue> chunk = Collections.emptyIterator();

    Entries(DataAccess data, IndexLayout index, Runnable cancelled) {
      this.chunks = data.reads().scan(ScanSpec.all(index.span()));
      this.cancelled = cancelled;
    }

    /// Null at the end.
    @Nullable KeyValue next() {
      Work.checkpoint();
      while (!chunk.hasNext()) {
        cancelled.run();
        DataReads.Chunk next = chunks.next();
        if (next == null) {
          return null;
        }
        chunk = next.pairs().iterator();
      }
      return chunk.next();
    }

    @Override
    public void close() {
      chunks.close();
    }
  }
}
