package io.massifdb.sqlengine.state.localreads;

import io.massifdb.sqllocks.lock.BarrierWatch;
import io.massifdb.txnlayer.mirror.IndexMirror;
import io.massifdb.txnlayer.mirror.MirroredIndex;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The place for the mirror of one index, under one version of its table's descriptor. Readers use
/// the volatile fields, and all others belong to the task of [NodeMirrors].
final class MirrorSlot {
  final MirroredIndex index;
  final String tableName;

  volatile @Nullable Loaded loaded;

  /// Whether a read has found no mirror.
  volatile boolean wanted;

  /// Whether a read has used the mirror since the task last looked.
  volatile boolean used;

  long usedNanos;

  /// No load begins before this pause is over.
  Duration pause = Duration.ZERO;

  long pausedNanos;

  /// How many loads in a row have found too little memory.
  int refusals;

  /// @param took how long the load took
  record Loaded(IndexMirror mirror, BarrierWatch watch, Duration took) {}

  MirrorSlot(MirroredIndex index, String tableName) {
    this.index = index;
    this.tableName = tableName;
  }

  boolean hasLiveMirror() {
    Loaded present = loaded;
    return present != null && !present.watch().hasEnded();
  }

  void pause(Duration length, long nanos) {
    pause = length;
    pausedNanos = nanos;
  }

  boolean isPaused(long nanos) {
    return !pause.isZero() && nanos - pausedNanos < pause.toNanos();
  }
}
