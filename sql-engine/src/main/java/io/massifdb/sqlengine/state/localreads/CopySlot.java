package io.massifdb.sqlengine.state.localreads;

import io.massifdb.ddl.lock.BarrierWatch;
import io.massifdb.txnlayer.copy.CopiedIndex;
import io.massifdb.txnlayer.copy.IndexCopy;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The place for the copy of one index, under one version of its table's descriptor. Readers use
/// the volatile fields, and all others belong to the task of [NodeCopies].
final class CopySlot {
  final CopiedIndex index;
  final String tableName;

  volatile @Nullable Loaded loaded;

  /// Whether a read has found no copy.
  volatile boolean wanted;

  /// Whether a read has used the copy since the task last looked.
  volatile boolean used;

  long usedNanos;

  /// No load begins before this pause is over.
  Duration pause = Duration.ZERO;

  long pausedNanos;

  /// How many loads in a row have found too little memory.
  int refusals;

  /// @param took how long the load took
  record Loaded(IndexCopy copy, BarrierWatch watch, Duration took) {}

  CopySlot(CopiedIndex index, String tableName) {
    this.index = index;
    this.tableName = tableName;
  }

  boolean hasLiveCopy() {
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
