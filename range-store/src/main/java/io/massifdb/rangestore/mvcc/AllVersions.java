package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Iterates over the families DATA and HISTORY as if they were one. Confined to one thread.
///
/// Versions move only from DATA to HISTORY. So an iterator on DATA that is opened before the one on
/// HISTORY misses nothing, even without a snapshot. It may see a version in both, and returns it
/// once.
public final class AllVersions implements EngineIterator {
  private final Side data;
  private final Side history;
  private Side current;
  private boolean forward = true;

  /// The versions with engine keys in [lower, upper), not yet positioned. Close it.
  public static AllVersions open(EngineReader engine, byte[] lower, byte[] upper) {
    EngineIterator data = engine.iterator(Family.DATA, lower, upper);
    return of(data, engine, lower, upper);
  }

  /// Adds HISTORY to an iterator on DATA that has the same bounds, and takes that iterator over.
  static AllVersions of(EngineIterator data, EngineReader engine, byte[] lower, byte[] upper) {
    try {
      return new AllVersions(data, engine.iterator(Family.HISTORY, lower, upper));
    } catch (RuntimeException e) {
      data.close();
      throw e;
    }
  }

  private AllVersions(EngineIterator data, EngineIterator history) {
    this.data = new Side(data);
    this.history = new Side(history);
    current = this.data;
  }

  public Family family() {
    return current == data ? Family.DATA : Family.HISTORY;
  }

  @Override
  public void seek(byte[] key) {
    if (forward && current.isBefore(key)) {
      data.skipTo(key);
      history.skipTo(key);
      choose();
      return;
    }
    data.iterator.seek(key);
    history.iterator.seek(key);
    positioned(true);
  }

  @Override
  public void seekForPrevious(byte[] key) {
    data.iterator.seekForPrevious(key);
    history.iterator.seekForPrevious(key);
    positioned(false);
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
    data.leave(key, forward);
    history.leave(key, forward);
    choose();
  }

  private void choose() {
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

    boolean isBefore(byte[] other) {
      return key != null && Arrays.compareUnsigned(key, other) < 0;
    }

    /// Seeks only if this family is behind, since each seek would cross the same engine tombstones
    /// again.
    void skipTo(byte[] target) {
      if (isBefore(target)) {
        iterator.seek(target);
        read();
      }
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
