package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.txnlayer.KeyRead;
import io.massifdb.txnlayer.TableMirrors;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import io.massifdb.txnlayer.mirror.IndexMirror;
import io.massifdb.txnlayer.mirror.LocalMirrors;
import io.massifdb.txnlayer.mirror.MirrorLocks;
import io.massifdb.txnlayer.mirror.MirroredIndex;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Answers a transaction's reads from the gateway's mirrors, and keeps those mirrors true when it
/// writes (R14).
///
/// A read from a mirror is recorded like any other. So a transaction whose mirror is revoked needs
/// no notice: it validates the read at the range, as if it had read there. Confined to the
/// transaction's thread.
final class MirrorReads implements TableMirrors {
  private final TransactionContext context;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet readSet;
  private final @Nullable LocalMirrors mirrors;

  /// Null in a transaction that reads no mirrors, and must not write their tables.
  private @Nullable MirrorLocks locks;

  /// The mirrors themselves are not kept, so that a long transaction holds no revoked one in
  /// memory.
  private final Set<MirroredIndex> used = new LinkedHashSet<>();

  /// It includes the tables whose writes were rolled back to a savepoint.
  private final Set<Long> writtenTables = new TreeSet<>();

  /// Those of [#writtenTables] that may have got a key back which the transaction had deleted.
  private final Set<Long> refilledTables = new TreeSet<>();

  private final List<KeySpan> retired = new ArrayList<>();
  private boolean isBypassed;

  MirrorReads(
      TransactionContext context,
      Timestamps timestamps,
      WriteSet writes,
      ReadSet readSet,
      @Nullable LocalMirrors mirrors) {
    this.context = context;
    this.timestamps = timestamps;
    this.writes = writes;
    this.readSet = readSet;
    this.mirrors = mirrors;
  }

  @Override
  public void lockWith(MirrorLocks newLocks) {
    locks = newLocks;
  }

  // ---- reads

  @Override
  public void bypass(Runnable reads) {
    boolean before = isBypassed;
    isBypassed = true;
    try {
      reads.run();
    } finally {
      isBypassed = before;
    }
  }

  /// Returns the index of the span if a mirror of it might answer this transaction.
  @Nullable MirroredIndex indexOf(KeySpan span) {
    MirroredIndex index = indexOf(span.start());
    return index != null && index.span().contains(span) ? index : null;
  }

  private @Nullable MirroredIndex indexOf(Key key) {
    return mirrors == null || locks == null || isBypassed ? null : mirrors.indexOf(key);
  }

  /// Returns a mirror that shows the index as the transaction sees it now. Without a mirror it
  /// draws no timestamp, since the range of a first read can do that.
  private @Nullable IndexMirror current(MirroredIndex index) {
    IndexMirror mirror = hasWritten(index) ? null : Objects.requireNonNull(mirrors).mirrorOf(index);
    if (mirror == null) {
      return null;
    }
    Timestamp snapshot = timestamps.read();
    return mirror.isValid(snapshot, snapshot) ? mirror : null;
  }

  private boolean hasWritten(MirroredIndex index) {
    return writtenTables.contains(index.tableId());
  }

  /// Like [#current], for a read that is about to happen.
  @Nullable IndexMirror toRead(MirroredIndex index) {
    context.failIfCancelled();
    IndexMirror mirror = current(index);
    count(index, mirror != null);
    return mirror;
  }

  private void count(MirroredIndex index, boolean answered) {
    if (answered) {
      used.add(index);
    }
    // A writer is about to revoke whatever it would have loaded.
    if (!hasWritten(index)) {
      Objects.requireNonNull(mirrors).noteRead(index, answered);
    }
  }

  @Override
  public boolean willAnswer(KeySpans spans) {
    MirroredIndex index = indexOf(spans.hull());
    return index != null && willAnswer(index);
  }

  /// Whether a mirror would answer a read now. If not, the caller reads elsewhere, which counts.
  boolean willAnswer(MirroredIndex index) {
    boolean answers = current(index) != null;
    if (!answers) {
      count(index, false);
    }
    return answers;
  }

  private @Nullable MirroredIndex indexOfAll(List<Key> keys) {
    MirroredIndex index = keys.isEmpty() ? null : indexOf(keys.getFirst());
    return index != null && keys.stream().allMatch(index.span()::contains) ? index : null;
  }

  /// Reads all keys without locks. Returns false if the ranges must be asked.
  boolean answer(Lookup lookup) {
    MirroredIndex index = indexOfAll(lookup.keys);
    IndexMirror mirror = index == null ? null : toRead(index);
    if (mirror == null) {
      return false;
    }
    for (int i = 0; i < lookup.keys.size(); i++) {
      Key key = lookup.keys.get(i);
      lookup.values[i] = mirror.get(key);
      if (lookup.spec.check()) {
        readSet.noteRead(KeySpan.of(key), true);
      } else {
        readSet.noteRow(key, lookup.values[i], lookup.spec.part());
      }
    }
    return true;
  }

  /// Returns whether a mirror has all the parent rows, which must then still exist at the commit.
  /// They get no lock. A missing parent is left to the range, where it may be newer than the
  /// snapshot or about to be committed.
  boolean areAllPresent(List<Key> keys) {
    MirroredIndex index = indexOfAll(keys);
    if (index == null) {
      return false;
    }
    context.failIfCancelled();
    IndexMirror mirror = current(index);
    boolean present = mirror != null && keys.stream().allMatch(key -> mirror.get(key) != null);
    count(index, present);
    if (present) {
      keys.forEach(readSet::notePresent);
    }
    return present;
  }

  /// Clients at READ COMMITTED do not retry. So they get no conflict, but the error that their
  /// check would have given after the parent's deletion.
  boolean failIfGone(List<Key> parents, Supplier<? extends RuntimeException> violation) {
    MirroredIndex index = context.isolation.avoidsRetries() ? indexOfAll(parents) : null;
    if (index == null) {
      return false;
    }
    parents.forEach(parent -> readSet.failIfGone(parent, violation));
    return used.contains(index);
  }

  /// Whether a mirror that nobody has revoked has all the rows. It needs no timestamp.
  boolean stillHasAll(List<Key> keys) {
    MirroredIndex index = indexOfAll(keys);
    IndexMirror mirror = index == null ? null : Objects.requireNonNull(mirrors).mirrorOf(index);
    return mirror != null
        && isUnrevoked(mirror)
        && keys.stream().allMatch(key -> mirror.get(key) != null);
  }

  /// Leaves out the reads that a mirror will answer.
  List<KeyRead> toFetch(List<KeyRead> reads) {
    return reads.stream().filter(read -> !isLocal(read)).toList();
  }

  private boolean isLocal(KeyRead read) {
    MirroredIndex index = indexOf(read.key());
    return index != null
        && (read.presenceOnly() || read.lock() == LockStrength.NONE)
        && current(index) != null;
  }

  ScanEvaluator programs() {
    return Objects.requireNonNull(mirrors).programs();
  }

  /// Whether a mirror proves that the read is still valid at `to`, and stays so.
  boolean vouchFor(ReadSpan read, Timestamp to) {
    MirroredIndex index = used.isEmpty() ? null : indexOf(read.span());
    IndexMirror mirror = index == null ? null : Objects.requireNonNull(mirrors).mirrorOf(index);
    return mirror != null && mirror.isValid(read.validAt(), to);
  }

  // ---- writes

  /// Must be called before every write.
  void noteWrite(Key key) {
    MirroredIndex index = mirrors == null ? null : mirrors.indexOf(key);
    if (index == null) {
      return;
    }
    if (locks == null) {
      throw new IllegalStateException(
          "a transaction that cannot revoke mirrors writes table " + index.tableId());
    }
    writtenTables.add(index.tableId());
  }

  /// Must be called after [#noteWrite] and before every write that is no deletion.
  void notePut(Key key) {
    MirroredIndex index = mirrors == null || writtenTables.isEmpty() ? null : mirrors.indexOf(key);
    if (index == null) {
      return;
    }
    WriteBuffer.Write own = writes.visible(key, Integer.MAX_VALUE);
    if (own == null ? writes.mayHaveFlushed(key) : own.value() == null) {
      refilledTables.add(index.tableId());
    }
  }

  @Override
  public boolean mayHaveReusedKey(long tableId) {
    return refilledTables.contains(tableId);
  }

  boolean mustBeRevoked() {
    return !writtenTables.isEmpty();
  }

  @Override
  public void retire(MirroredIndex primary) {
    writtenTables.add(primary.tableId());
    retired.add(primary.span());
  }

  /// Must be called before a commit that has writes. It may throw, and the transaction can then
  /// still roll back.
  void beforeCommit() {
    if (mustBeRevoked()) {
      Objects.requireNonNull(locks).revoke(writtenTables);
      markRetired();
      moveAboveReadsOfMirrors();
    }
    used.forEach(this::pinAndForgetReads);
  }

  /// Like [#beforeCommit], but pins no mirror: the ranges lock what a prepared transaction has
  /// read. The barrier must stay until its decision, whose timestamp is then above all reads from
  /// mirrors.
  void beforePrepare() {
    if (mustBeRevoked() && !writes.isEmpty()) {
      Objects.requireNonNull(locks).revoke(writtenTables);
    }
  }

  /// Later writers revoke nothing, and one of them may have a snapshot below a read from a mirror.
  /// The refresh of these spans puts the commit timestamp into the timestamp cache, which pushes
  /// such a writer (R4).
  private void markRetired() {
    if (!retired.isEmpty()) {
      Timestamp now = timestamps.allocate();
      retired.forEach(span -> readSet.require(span, now));
    }
  }

  /// No timestamp cache knows the reads from mirrors, but all their timestamps were issued before
  /// this one. The commit validates the transaction's own reads there, at every isolation level.
  private void moveAboveReadsOfMirrors() {
    var _ = timestamps.id(); // first, since beginning sets the read timestamp
    timestamps.moveTo(timestamps.allocate());
  }

  /// A range may push a commit and finish it by itself, at a timestamp that the gateway learns too
  /// late. While the mirror is pinned no write of its table commits, so its reads need no
  /// validation.
  private void pinAndForgetReads(MirroredIndex index) {
    IndexMirror mirror = Objects.requireNonNull(mirrors).mirrorOf(index);
    if (mirror == null
        || !isUnrevoked(mirror)
        || !Objects.requireNonNull(locks).pin(index.tableId())
        // A writer may have come and gone just before the pin.
        || !isUnrevoked(mirror)) {
      return;
    }
    readSet.forget(index.span(), mirror.readAt());
  }

  private static boolean isUnrevoked(IndexMirror mirror) {
    return mirror.isValid(mirror.readAt(), mirror.readAt());
  }
}
