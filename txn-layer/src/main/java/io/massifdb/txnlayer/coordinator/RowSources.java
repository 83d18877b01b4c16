package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Answers the keys of a [Lookup] that need no request, and records those reads. The sources are
/// asked in this order:
///
/// 1. a mirror of the table, which answers all keys or none;
/// 2. the rows that came with the last page of an index scan;
/// 3. the write buffer;
/// 4. the rows that the transaction has found or locked.
///
/// [ReadAhead] comes after them, and stands in for the ranges. Confined to the transaction's
/// thread.
final class RowSources {
  /// Stands for the value of a row of which only the existence is known.
  private static final byte[] PRESENT = {};

  private final TransactionContext context;
  private final WriteSet writes;
  private final ReadSet reads;
  private final KnownRows known;
  private final HeldLocks locks;
  private final MirrorReads mirrors;
  private final SpeculativeLocks speculative;

  RowSources(
      TransactionContext context,
      WriteSet writes,
      ReadSet reads,
      KnownRows known,
      HeldLocks locks,
      MirrorReads mirrors,
      SpeculativeLocks speculative) {
    this.context = context;
    this.writes = writes;
    this.reads = reads;
    this.known = known;
    this.locks = locks;
    this.mirrors = mirrors;
    this.speculative = speculative;
  }

  void answer(ReadView view, Lookup lookup) {
    Lookup.Spec spec = lookup.spec;
    if (fromMirror(lookup)) {
      lookup.leaveOpen(new ArrayList<>());
      return;
    }
    if (spec.lock() == LockStrength.NONE && !spec.check() && spec.part() == null) {
      fromIndexPage(view, lookup);
    } else if (spec.lock().isExclusive() && !spec.check()) {
      locks.limit(); // It may flush, which changes what is known.
    }
    fromTransaction(lookup);
  }

  private boolean fromMirror(Lookup lookup) {
    Lookup.Spec spec = lookup.spec;
    if (spec.presenceOnly()) {
      boolean present = mirrors.areAllPresent(lookup.keys);
      if (present) {
        Arrays.fill(lookup.values, PRESENT);
      }
      return present;
    }
    return spec.lock() == LockStrength.NONE && mirrors.answer(lookup);
  }

  private void fromIndexPage(ReadView view, Lookup lookup) {
    if (!known.hasRowsBehindIndex() || speculative.wouldLock(lookup.keys)) {
      return;
    }
    speculative.watch(view, lookup.keys);
    Map<Key, byte[]> rows = known.takeBehindIndex();
    lookup.offer(i -> {
      Key key = lookup.keys.get(i);
      byte[] value = writes.visible(key, lookup.position) == null ? rows.get(key) : null;
      if (value != null) {
        lookup.values[i] = value;
        reads.noteRead(KeySpan.of(key), false);
      }
      return value != null;
    });
  }

  /// Asks the write buffer and the known rows. A write that needs a lock stays open, with its
  /// value.
  void fromTransaction(Lookup lookup) {
    Lookup.Spec spec = lookup.spec;
    List<Key> keys = lookup.keys;
    lookup.offer(i -> {
      WriteBuffer.Write own = writes.visible(keys.get(i), lookup.position);
      if (own != null) {
        lookup.values[i] = own.value();
        return !spec.locksOwnWrites() || lockedBefore(keys.get(i), spec) != null;
      }
      if (spec.presenceOnly() && reliesOnFound(keys.get(i))) {
        lookup.values[i] = PRESENT;
        return true;
      }
      KnownRows.Locked row = lockedBefore(keys.get(i), spec);
      if (row != null) {
        lookup.values[i] = row.value();
      }
      return row != null;
    });
  }

  /// Returns the row, and records its read, if the key was read and locked before.
  private KnownRows.@Nullable Locked lockedBefore(Key key, Lookup.Spec spec) {
    KnownRows.Locked row = known.locked(key, spec.lock());
    if (row != null) {
      reads.noteRead(KeySpan.of(key), spec.check() || row.value() != null);
    }
    return row;
  }

  /// Returns whether a foreign key check needs neither a read nor a lock for the key, and if so
  /// requires the row to still exist at the commit.
  private boolean reliesOnFound(Key key) {
    if (!known.exists(key) || !locks.sufficeForParent(key)) {
      return false;
    }
    if (!context.isolation.validatesReads()) {
      reads.notePresent(key); // the original read may not be validated
    }
    return true;
  }
}
