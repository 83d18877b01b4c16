package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Merges an iterator on DATA and one on HISTORY. It gives up when one of them does. Most readers
/// want [AllVersions], which is built on it. Confined to one thread.
///
/// Versions move only from DATA to HISTORY. So an iterator on DATA that is opened before the one on
/// HISTORY misses nothing, even without a snapshot. It may see a version in both, and returns it
/// once.
final class BothFamilies implements EngineIterator {
  private final Side data;
  private final Side history;
  private Side current;
  private boolean forward = true;
  private boolean gaveUp;

  /// The versions with engine keys in [lower, upper), not yet positioned. Close it.
  static BothFamilies patient(EngineReader engine, byte[] lower, byte[] upper) {
    return of(
        engine.iterator(Family.DATA, lower, upper),
        () -> engine.iterator(Family.HISTORY, lower, upper));
  }

  /// As [#patient], but it gives up at a long stretch of tombstones.
  static BothFamilies impatient(EngineReader engine, byte[] lower, byte[] upper) {
    return impatient(
        engine.impatientIterator(Family.DATA, lower, upper, Tombstones.SKIPS_MAX),
        engine,
        lower,
        upper);
  }

  /// Adds HISTORY to an iterator on DATA that has the same bounds, and takes that iterator over.
  static BothFamilies impatient(
      EngineIterator data, EngineReader engine, byte[] lower, byte[] upper) {
    return of(
        data, () -> engine.impatientIterator(Family.HISTORY, lower, upper, Tombstones.SKIPS_MAX));
  }

  private static BothFamilies of(EngineIterator data, Supplier<EngineIterator> history) {
    try {
      return new BothFamilies(data, history.get());
    } catch (RuntimeException e) {
      data.close();
      throw e;
    }
  }

  private BothFamilies(EngineIterator data, EngineIterator history) {
    this.data = new Side(data);
    this.history = new Side(history);
    current = this.data;
  }

  Family family() {
    return current == data ? Family.DATA : Family.HISTORY;
  }

  @Override
  public void seek(byte[] key) {
    if (forward && current.isBehind(key, true)) {
      data.skipTo(key, true);
      history.skipTo(key, true);
      choose();
      return;
    }
    data.iterator.seek(key);
    history.iterator.seek(key);
    positioned(true);
  }

  @Override
  public void seekForPrevious(byte[] key) {
    if (!forward && current.isBehind(key, false)) {
      data.skipTo(key, false);
      history.skipTo(key, false);
      choose();
      return;
    }
    data.iterator.seekForPrevious(key);
    history.iterator.seekForPrevious(key);
    positioned(false);
  }

  /// Moves to the last entry below the key.
  void seekBelow(byte[] key) {
    seekForPrevious(key);
    if (Arrays.equals(current.key, key)) {
      previous();
    }
  }

  @Override
  public void seekToFirst() {
    data.iterator.seekToFirst();
    history.iterator.seekToFirst();
    positioned(true);
  }

  @Override
  public void seekToLast() {
    data.iterator.seekToLast();
    history.iterator.seekToLast();
    positioned(false);
  }

  @Override
  public boolean isValid() {
    return current.key != null;
  }

  @Override
  public boolean gaveUp() {
    return gaveUp;
  }

  @Override
  public void next() {
    byte[] key = key();
    if (!forward) {
      seek(key);
    }
    leave(key);
  }

  @Override
  public void previous() {
    byte[] key = key();
    if (forward) {
      seekForPrevious(key);
    }
    leave(key);
  }

  @Override
  public byte[] key() {
    byte[] key = current.key;
    if (key == null) {
      throw new IllegalStateException("the iterator is not at an entry");
    }
    return key;
  }

  @Override
  public byte[] value() {
    return current.iterator.value();
  }

  @Override
  public void close() {
    data.iterator.close();
    history.iterator.close();
  }

  private void positioned(boolean isForward) {
    forward = isForward;
    data.read();
    history.read();
    choose();
  }

  private void leave(byte[] key) {
    if (!gaveUp) {
      data.leave(key, forward);
      history.leave(key, forward);
      choose();
    }
  }

  private void choose() {
    gaveUp = data.gaveUp() || history.gaveUp();
    if (gaveUp) {
      data.key = null;
      history.key = null;
    }
    if (data.key == null || history.key == null) {
      current = data.key == null ? history : data;
    } else {
      int order = Arrays.compareUnsigned(data.key, history.key);
      current = (forward ? order <= 0 : order >= 0) ? data : history;
    }
  }

  /// One family's iterator and its current key, null at its end.
  private static final class Side {
    private final EngineIterator iterator;
    private byte @Nullable [] key;

    Side(EngineIterator iterator) {
      this.iterator = iterator;
    }

    void read() {
      key = iterator.isValid() ? iterator.key() : null;
    }

    boolean gaveUp() {
      return key == null && iterator.gaveUp();
    }

    boolean isBehind(byte[] target, boolean forward) {
      int order = key == null ? 0 : Arrays.compareUnsigned(key, target);
      return forward ? order < 0 : order > 0;
    }

    /// Seeks only if this family is behind, since each seek would cross the same engine tombstones
    /// again.
    void skipTo(byte[] target, boolean forward) {
      if (!isBehind(target, forward)) {
        return;
      }
      if (forward) {
        iterator.seek(target);
      } else {
        iterator.seekForPrevious(target);
      }
      read();
    }

    void leave(byte[] left, boolean forward) {
      if (!Arrays.equals(key, left)) {
        return;
      }
      if (forward) {
        iterator.next();
      } else {
        iterator.previous();
      }
      read();
    }
  }
}
