package io.massifdb.execution.spill;

import io.massifdb.expression.memory.MemoryAccount;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.Key;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A set of any number of keys in bounded memory. Keys that outgrow it become a sorted run on disk.
/// Runs of like size are merged, so a lookup asks a logarithmic number of them. Confined to one
/// thread.
public final class KeySet implements AutoCloseable {
  /// The object overhead of a key.
  private static final int KEY_BYTES = 80;

  private final SpillSpace space;
  private final MemoryAccount memory;
  private final long bytesMax;
  private final Runnable checkCancelled;
  private final Set<Key> held = new HashSet<>();

  /// Largest first.
  private final List<KeyRun> runs = new ArrayList<>();

  private long heldBytes;

  public KeySet(SpillSpace space, MemoryAccount memory, long bytesMax, Runnable checkCancelled) {
    this.space = space;
    this.memory = memory;
    this.bytesMax = bytesMax;
    this.checkCancelled = checkCancelled;
  }

  public void add(Key key) {
    if (held.add(key)) {
      memory.reserve(key.length() + KEY_BYTES);
      heldBytes += key.length() + KEY_BYTES;
      if (heldBytes > bytesMax) {
        spill();
      }
    }
  }

  public boolean contains(Key key) {
    return held.contains(key) || runs.stream().anyMatch(run -> run.contains(key));
  }

  private void spill() {
    KeyRun run = newRun();
    held.stream().sorted().forEachOrdered(run::append);
    run.finish();
    release();
    while (runs.size() > 1 && runs.get(runs.size() - 2).size() < 2 * runs.getLast().size()) {
      merge(runs.get(runs.size() - 2), runs.getLast());
    }
  }

  private KeyRun newRun() {
    runs.add(new KeyRun(space));
    return runs.getLast();
  }

  private void merge(KeyRun older, KeyRun newer) {
    KeyRun merged = newRun();
    Supplier<@Nullable Key> lefts = older.reader();
    Supplier<@Nullable Key> rights = newer.reader();
    Key left = lefts.get();
    Key right = rights.get();
    while (left != null || right != null) {
      int order = left == null ? 1 : right == null ? -1 : left.compareTo(right);
      merged.append(Objects.requireNonNull(order <= 0 ? left : right));
      left = order <= 0 ? lefts.get() : left;
      right = order >= 0 ? rights.get() : right;
      if (merged.size() % Batch.CAPACITY == 0) {
        checkCancelled.run();
      }
    }
    merged.finish();
    runs.removeAll(List.of(older, newer));
    older.close();
    newer.close();
  }

  private void release() {
    held.clear();
    memory.release(heldBytes);
    heldBytes = 0;
  }

  @Override
  public void close() {
    release();
    runs.forEach(KeyRun::close);
    runs.clear();
  }
}
