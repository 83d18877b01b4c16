package io.massifdb.simulation;

import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/// Remembers which entries a node has deleted, so that impatient iterators give up where RocksDB's
/// would. Each deletion counts as many, since a run deletes only a few rows. A snapshot also meets
/// the deletions that came after it, which only makes its iterators give up sooner.
final class SimulatedTombstones implements WriteBatch.Visitor {
  private final Map<Family, NavigableSet<byte[]>> deleted = new EnumMap<>(Family.class);
  private final int weight;
  private final Probes probes;

  /// @param weight how many tombstones each deletion stands for
  SimulatedTombstones(int weight, Probes probes) {
    this.weight = weight;
    this.probes = probes;
  }

  private NavigableSet<byte[]> of(Family family) {
    return deleted.computeIfAbsent(family, _ -> new TreeSet<>(Arrays::compareUnsigned));
  }

  @Override
  public void put(Family family, byte[] key, byte[] value) {
    of(family).remove(key);
  }

  @Override
  public void delete(Family family, byte[] key) {
    if (family == Family.DATA || family == Family.HISTORY) {
      of(family).add(key);
    }
  }

  @Override
  public void deleteRange(Family family, byte[] from, byte[] to) {}

  /// See [EngineReader#impatientIterator].
  EngineIterator impatientIterator(
      EngineReader view, Family family, byte[] lower, byte[] upper, long skipsMax) {
    return new Impatient(view.iterator(family, lower, upper), of(family), lower, upper, skipsMax);
  }

  private final class Impatient implements EngineIterator {
    private final EngineIterator entries;
    private final NavigableSet<byte[]> tombstones;
    private final byte[] lower;
    private final byte[] upper;
    private final long skipsMax;
    private boolean gaveUp;

    Impatient(
        EngineIterator entries,
        NavigableSet<byte[]> tombstones,
        byte[] lower,
        byte[] upper,
        long skipsMax) {
      this.entries = entries;
      this.tombstones = tombstones;
      this.lower = lower;
      this.upper = upper;
      this.skipsMax = skipsMax;
    }

    @Override
    public void seek(byte[] key) {
      entries.seek(key);
      movedUpFrom(Arrays.compareUnsigned(key, lower) < 0 ? lower : key);
    }

    @Override
    public void seekForPrevious(byte[] key) {
      entries.seekForPrevious(key);
      movedDownFrom(Arrays.compareUnsigned(key, upper) > 0 ? upper : key);
    }

    @Override
    public void seekToFirst() {
      entries.seekToFirst();
      movedUpFrom(lower);
    }

    @Override
    public void seekToLast() {
      entries.seekToLast();
      movedDownFrom(upper);
    }

    @Override
    public void next() {
      byte[] left = key();
      entries.next();
      movedUpFrom(left);
    }

    @Override
    public void previous() {
      byte[] left = key();
      entries.previous();
      movedDownFrom(left);
    }

    private void movedUpFrom(byte[] start) {
      passed(start, entries.isValid() ? entries.key() : upper);
    }

    private void movedDownFrom(byte[] start) {
      passed(entries.isValid() ? entries.key() : lower, start);
    }

    private void passed(byte[] from, byte[] to) {
      gaveUp = Arrays.compareUnsigned(from, to) < 0 && hasTooManyBetween(from, to);
      probes.count(Probe.ITERATOR_GAVE_UP, gaveUp ? 1 : 0);
    }

    private boolean hasTooManyBetween(byte[] from, byte[] to) {
      if ((long) weight * tombstones.size() <= skipsMax) {
        return false;
      }
      long skips = 0;
      Iterator<byte[]> between = tombstones.subSet(from, false, to, false).iterator();
      while (skips <= skipsMax && between.hasNext()) {
        between.next();
        skips += weight;
      }
      return skips > skipsMax;
    }

    @Override
    public boolean isValid() {
      return !gaveUp && entries.isValid();
    }

    @Override
    public boolean gaveUp() {
      return gaveUp;
    }

    @Override
    public byte[] key() {
      return positioned().key();
    }

    @Override
    public byte[] value() {
      return positioned().value();
    }

    private EngineIterator positioned() {
      if (gaveUp) {
        throw new AssertionError("an iterator is used after it gave up");
      }
      return entries;
    }

    @Override
    public void close() {
      entries.close();
    }
  }
}
