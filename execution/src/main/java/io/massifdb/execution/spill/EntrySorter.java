package io.massifdb.execution.spill;

import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sorts any number of entries by key in bounded memory: full buffers become runs on disk, which
/// are merged. Confined to one thread.
public final class EntrySorter implements AutoCloseable {
  private static final List<SqlType> BLOCKS = List.of(SqlType.BYTEA);
  private static final int BLOCK_BYTES = 32 << 10;
  private static final int FAN_IN_MAX = 64;

  private final MemoryBudget memory;
  private final long bytesMax;
  private final SpillSpace spill;
  private final List<SpillFile> runs = new ArrayList<>();
  private SortBuffer held = new SortBuffer();
  private long heldBytes;
  private int mergedRuns;

  /// @param bytesMax how many bytes to buffer before writing a run
  public EntrySorter(MemoryBudget memory, long bytesMax, SpillSpace spill) {
    this.memory = memory;
    this.bytesMax = bytesMax;
    this.spill = spill;
  }

  public void add(Key key, byte[] value) {
    long bytes = SortBuffer.bytesOf(key, value);
    memory.reserve(bytes);
    heldBytes += bytes;
    held.add(key, value);
    if (heldBytes > bytesMax || held.isFull()) {
      writeRun(runs.size(), this::drainHeld);
      if (runs.size() - mergedRuns == FAN_IN_MAX) {
        mergeNewRuns();
      }
    }
  }

  /// Visits all entries in key order; equal keys follow each other.
  public void drain(SortedEntries.Visitor visitor) {
    if (runs.isEmpty()) {
      drainHeld(visitor);
      return;
    }
    writeRun(runs.size(), this::drainHeld);
    merge(runs, visitor);
  }

  /// Like [#drain], but the caller pulls each entry. The supplier returns null at the end.
  public Supplier<@Nullable KeyValue> cursor() {
    if (runs.isEmpty()) {
      Deque<KeyValue> entries = new ArrayDeque<>();
      drainHeld((key, value) -> entries.add(new KeyValue(key, value)));
      return entries::poll;
    }
    writeRun(runs.size(), this::drainHeld);
    return merging(runs);
  }

  private void drainHeld(SortedEntries.Visitor visitor) {
    held.forEach(visitor);
    release();
  }

  /// Keeps the number of open files low.
  private void mergeNewRuns() {
    List<SpillFile> merged = List.copyOf(runs.subList(mergedRuns, runs.size()));
    writeRun(mergedRuns++, visitor -> merge(merged, visitor));
    runs.removeAll(merged);
    merged.forEach(SpillFile::close);
  }

  private void writeRun(int position, Consumer<SortedEntries.Visitor> source) {
    SpillFile run = spill.create(BLOCKS);
    runs.add(position, run);
    SortedEntries.Builder block = new SortedEntries.Builder();
    source.accept((key, value) -> {
      block.add(key, value);
      if (block.bytes() >= BLOCK_BYTES) {
        append(run, block);
      }
    });
    if (block.count() > 0) {
      append(run, block);
    }
    run.finish();
  }

  private static void append(SpillFile run, SortedEntries.Builder block) {
    Vector vector = Vector.create(SqlType.BYTEA, 1);
    vector.append(block.take().packed());
    run.append(new Batch(1, vector));
  }

  private static void merge(List<SpillFile> files, SortedEntries.Visitor visitor) {
    Supplier<@Nullable KeyValue> entries = merging(files);
    for (KeyValue entry = entries.get(); entry != null; entry = entries.get()) {
      Work.checkpoint();
      visitor.visit(entry.key(), Objects.requireNonNull(entry.value()));
    }
  }

  private static Supplier<@Nullable KeyValue> merging(List<SpillFile> files) {
    PriorityQueue<Run> queue = new PriorityQueue<>(Comparator.comparing(Run::key));
    for (SpillFile file : files) {
      Run run = new Run(file.reader(), new ArrayDeque<>());
      if (run.fill()) {
        queue.add(run);
      }
    }
    return () -> {
      Run run = queue.poll();
      if (run == null) {
        return null;
      }
      KeyValue entry = run.block().removeFirst();
      if (run.fill()) {
        queue.add(run);
      }
      return entry;
    };
  }

  private record Run(SpillReader reader, Deque<KeyValue> block) {
    Key key() {
      return block.getFirst().key();
    }

    /// False at the end of the run.
    boolean fill() {
      Batch next = block.isEmpty() ? reader.next() : null;
      if (next != null) {
        byte[] packed = (byte[]) Objects.requireNonNull(next.get(0, 0));
        SortedEntries.forEach(packed, (key, value) -> block.add(new KeyValue(key, value)));
      }
      return !block.isEmpty();
    }
  }

  private void release() {
    held = new SortBuffer();
    memory.release(heldBytes);
    heldBytes = 0;
  }

  @Override
  public void close() {
    release();
    runs.forEach(SpillFile::close);
    runs.clear();
  }
}
