package io.massifdb.rangestore.recovery;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.engine.EngineFailure;
import io.massifdb.rangestore.loop.StoredGroups;
import io.massifdb.rangestore.replication.EngineSpan;
import io.massifdb.rangestore.state.FirstState;
import io.massifdb.rangestore.state.StoredRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Copies the readable replicas of a damaged engine into a new one, which is the only way to get
/// rid of a file that RocksDB cannot compact.
///
/// The other replicas lose their state but keep their Raft log, and so their votes and acknowledged
/// entries. Such a replica neither votes nor acknowledges until the leader has sent it a snapshot.
public final class Salvage {
  private static final int BATCH_BYTES = 1 << 20;
  private static final EngineSpan ALL_META =
      new EngineSpan(Family.META, Key.MIN.bytes(), Key.MAX.bytes());

  private final Engine damaged;
  private final List<StoredRange> sound = new ArrayList<>();
  private final List<StoredRange> lost = new ArrayList<>();

  private Salvage(Engine damaged) {
    this.damaged = damaged;
  }

  /// Reads the whole engine. Returns empty if the family META is unreadable, in which case all
  /// replicas are lost.
  ///
  /// @param disk holds the snapshots that were being installed
  public static Optional<Salvage> survey(Engine damaged, Disk disk) {
    Salvage salvage = new Salvage(damaged);
    if (!salvage.isReadable(ALL_META)) {
      return Optional.empty();
    }
    List<RangeId> ranges = new ArrayList<>(StoredGroups.all(damaged));
    ranges.removeAll(StoredGroups.installing(damaged, disk));
    for (RangeId range : ranges) {
      StoredRange.read(damaged, range).ifPresent(salvage::judge);
    }
    salvage.giveUpMergePartners();
    return Optional.of(salvage);
  }

  private void judge(StoredRange range) {
    (rows(range).stream().allMatch(this::isReadable) ? sound : lost).add(range);
  }

  private static List<EngineSpan> rows(StoredRange range) {
    return LocalKeys.spansOf(range.descriptor()).stream()
        .filter(span -> span.family() != Family.META)
        .toList();
  }

  private boolean isReadable(EngineSpan span) {
    try (EngineIterator it = damaged.iterator(span.family(), span.lower(), span.upper())) {
      it.seekToFirst();
      while (it.isValid()) {
        it.next();
      }
      return true;
    } catch (EngineFailure e) {
      if (!e.isLossOfData()) {
        throw e;
      }
      return false;
    }
  }

  /// Also gives up the left neighbour of a lost merging range, because its log may hold the command
  /// that absorbs that range.
  private void giveUpMergePartners() {
    for (int i = 0; i < lost.size(); i++) {
      if (lost.get(i).isMerging()) {
        Key start = lost.get(i).descriptor().span().start();
        List<StoredRange> left =
            sound.stream().filter(it -> it.descriptor().span().end().equals(start)).toList();
        sound.removeAll(left);
        lost.addAll(left);
      }
    }
  }

  public List<RangeDescriptor> lost() {
    return lost.stream().map(StoredRange::descriptor).toList();
  }

  public int soundReplicas() {
    return sound.size();
  }

  /// Durable when it returns.
  public void copyTo(Engine fresh) {
    copy(ALL_META, fresh);
    WriteBatch removal = new WriteBatch();
    for (RangeDescriptor range : lost()) {
      FirstState.deleteAll(range, removal);
      StoredGroups.delete(range.id(), removal);
    }
    fresh.write(removal);
    sound.forEach(range -> rows(range).forEach(span -> copy(span, fresh)));
    fresh.flush();
  }

  private void copy(EngineSpan span, Engine fresh) {
    WriteBatch batch = new WriteBatch();
    try (EngineIterator it = damaged.iterator(span.family(), span.lower(), span.upper())) {
      for (it.seekToFirst(); it.isValid(); it.next()) {
        batch.put(span.family(), it.key(), it.value());
        if (batch.sizeBytes() >= BATCH_BYTES) {
          fresh.write(batch);
          batch = new WriteBatch();
        }
      }
    }
    fresh.write(batch);
  }
}
