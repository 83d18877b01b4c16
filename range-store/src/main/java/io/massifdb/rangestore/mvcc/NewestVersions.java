package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.caches.VersionCache;
import io.massifdb.rangestore.caches.VersionChange;
import io.massifdb.rangestore.versions.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Caches the newest version, or its absence, for the keys that a replica has looked up recently. A
/// reader registers with [#begin], and its result is not cached if the key was written since. When
/// a span is replaced, a new generation begins, which ignores all older entries.
///
/// Written by the applier, and read and filled by all threads.
public final class NewestVersions implements VersionCache {
  private final VersionTable table;
  private final AbsentKeys absent;
  private final AbsentKeys.Extent range;
  private final CacheCheck check;
  private volatile long generation;

  /// A replica that has never served a read has nothing to keep up to date.
  private volatile boolean isUsed;

  NewestVersions(VersionTable table, AbsentKeys absent, AbsentKeys.Extent range, CacheCheck check) {
    this.absent = absent;
    this.table = table;
    this.range = range;
    this.check = check;
    this.generation = table.tick();
  }

  @Override
  public boolean isUnused() {
    return !isUsed;
  }

  @Override
  public void changed(List<VersionChange> changes) {
    long tick = table.tick();
    for (VersionChange change : changes) {
      table.written(generation, change.key(), change.at(), change.stored(), tick);
    }
  }

  @Override
  public void replaced(KeySpan span, Timestamp newest) {
    generation = table.tick();
  }

  /// In the checking mode, compares what is cached for the key with the engine. A key that a split
  /// has taken away is no longer kept up to date.
  void check(Key key) {
    if (check.isOn() && range.span().contains(key)) {
      check.newest(key, this);
    }
  }

  /// Returns the token that [#keep] needs.
  long begin() {
    if (!isUsed) {
      isUsed = true;
    }
    return table.now();
  }

  /// A [VersionEntry]; null when the engine must be asked.
  byte @Nullable [] find(Key key) {
    return table.find(generation, key);
  }

  AbsentKeys absent() {
    return absent;
  }

  void keep(Key key, @Nullable Version newest, long begun) {
    long present = generation;
    if (present <= begun) {
      table.fill(present, key, newest, begun);
    }
  }
}
