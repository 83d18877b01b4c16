package io.massifdb.sqlengine.state.sequence;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The sequence values that one session has reserved. A statement reserves growing blocks and
/// returns the rest when it ends; an INSERT that a batch repeats does so once for all repetitions.
/// Only a sequence with `CACHE` above 1 keeps values for later statements, as in PostgreSQL.
/// Confined to the session's thread.
public final class SequenceReservations {
  private static final Logger LOG = LoggerFactory.getLogger(SequenceReservations.class);
  private static final long GROWTH_MAX = 1 << 16;

  private final SequenceStore store;
  private final Map<Long, Reservation> ofStatement = new TreeMap<>();
  private final Map<Long, Reservation> cached = new TreeMap<>();

  private IntSupplier repetitions = () -> 0;

  /// The number of remaining repetitions for which values are reserved.
  private int reservedFor;

  /// @param total the number of values in this block and in those before it
  private record Reservation(SequenceBlock block, long total) {}

  public SequenceReservations(SequenceStore store) {
    this.store = store;
  }

  /// @param expected how many values the caller is about to ask for
  public long next(SequenceDescriptor sequence, int expected) {
    long cache = Math.max(1, sequence.cache());
    Map<Long, Reservation> reservations = cache > 1 ? cached : ofStatement;
    Reservation held = reservations.get(sequence.id());
    if (held == null || held.block.remaining() == 0 || !isCurrent(held.block, sequence)) {
      long total = held == null ? 0 : held.total;
      long needed = Math.ceilDiv(expected, cache) * cache;
      SequenceBlock block =
          store.reserve(sequence, needed, cache > 1 ? needed : wanted(needed, total));
      held = new Reservation(block, total + block.remaining());
      reservations.put(sequence.id(), held);
    }
    return held.block.next();
  }

  private long wanted(long needed, long total) {
    reservedFor = repetitions.getAsInt();
    // A statement that needs many values goes on doubling, however few repetitions are left.
    return Math.min(Math.max(needed * (1 + reservedFor), total), GROWTH_MAX);
  }

  /// @param count how many repeats of the statement follow it in the input
  public void statementRepeats(IntSupplier count) {
    repetitions = count;
  }

  /// Lets the running statement draw for its repetitions too. Returns an action that puts back the
  /// values that it has drawn from the latest blocks, so that the repetitions get them.
  public Runnable beginBatch() {
    IntSupplier following = repetitions;
    repetitions = () -> 0;
    Map<SequenceBlock, Long> used = new HashMap<>();
    blocks().forEach(block -> used.put(block, block.used()));
    return () -> {
      repetitions = following;
      reservedFor = following.getAsInt();
      blocks().forEach(block -> block.returnTo(used.getOrDefault(block, 0L)));
    };
  }

  private Stream<SequenceBlock> blocks() {
    return Stream.concat(ofStatement.values().stream(), cached.values().stream())
        .map(Reservation::block);
  }

  /// Compares whole descriptors, since a rolled-back ALTER SEQUENCE leaves its version number to
  /// the next one.
  @SuppressWarnings("ReferenceEquality")
  private static boolean isCurrent(SequenceBlock block, SequenceDescriptor sequence) {
    return block.sequence() == sequence || block.sequence().equals(sequence);
  }

  /// Gives back the values that the statement has not used. A failure only leaves a gap.
  public void statementEnded(boolean mayRepeat) {
    repetitions = () -> 0;
    if (mayRepeat && reservedFor > 0) {
      reservedFor--;
      return;
    }
    reservedFor = 0;
    if (ofStatement.isEmpty()) {
      return;
    }
    try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
      ofStatement.values().forEach(held -> store.release(held.block));
    } catch (SqlException e) {
      LOG.debug("unused sequence values were not returned", e);
    } finally {
      ofStatement.clear();
    }
  }

  public void discard(long sequenceId) {
    ofStatement.remove(sequenceId);
    cached.remove(sequenceId);
  }

  public void discardAll() {
    cached.clear();
  }
}
