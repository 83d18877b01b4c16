package io.massifdb.sqlengine.state.sequence;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.descriptor.SequenceRestart;
import io.massifdb.ddl.store.CatalogKeys;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Encodes the stored position of a sequence: the last value taken (8 bytes), an epoch (8), and the
/// next value (8) while `is_called` is false. The epoch's upper half counts how often the position
/// was set, and its lower half how often unused values were returned, so the same entry never
/// occurs twice. Early releases stored only the first field.
final class SequenceEntry {
  static final int CALLED_BYTES = 2 * Long.BYTES;

  private SequenceEntry() {}

  static byte[] encode(SequenceDescriptor sequence, SequencePosition position, long epoch) {
    long value = position.value();
    return position.called()
        ? ByteBuffer.allocate(CALLED_BYTES).putLong(value).putLong(epoch).array()
        : ByteBuffer.allocate(CALLED_BYTES + Long.BYTES)
            .putLong(value - sequence.increment())
            .putLong(epoch)
            .putLong(value)
            .array();
  }

  static SequencePosition position(SequenceDescriptor sequence, byte @Nullable [] entry) {
    if (entry == null) {
      return new SequencePosition(sequence.start(), false);
    }
    ByteBuffer fields = ByteBuffer.wrap(entry);
    if (entry.length > CALLED_BYTES) {
      return new SequencePosition(fields.getLong(CALLED_BYTES), false);
    }
    long last = fields.getLong();
    boolean beforeFirst =
        sequence.increment() > 0 ? last < sequence.minimum() : last > sequence.maximum();
    // Early releases stored "not called" as one step back.
    return entry.length == Long.BYTES
            && (beforeFirst || last == sequence.start() - sequence.increment())
        ? new SequencePosition(last + sequence.increment(), false)
        : new SequencePosition(last, true);
  }

  /// Null while `is_called` is false.
  static @Nullable Long lastValue(byte @Nullable [] entry) {
    return entry == null || entry.length > CALLED_BYTES ? null : CatalogKeys.longValue(entry);
  }

  static long epoch(byte @Nullable [] entry) {
    return entry == null || entry.length < CALLED_BYTES
        ? 0
        : ByteBuffer.wrap(entry).getLong(Long.BYTES);
  }

  static int sets(long epoch) {
    return (int) (epoch >> Integer.SIZE);
  }

  /// The count wraps, and then skips the value at which the last restart would hold again.
  static long afterSet(SequenceDescriptor sequence, long epoch) {
    long next = epoch + (1L << Integer.SIZE);
    SequenceRestart restart = sequence.restart();
    return restart != null && restart.sets() == sets(next) ? afterSet(sequence, next) : next;
  }

  /// Returns the entry that holds: the stored one, unless a committed restart has not reached it.
  static byte @Nullable [] current(SequenceDescriptor sequence, byte @Nullable [] stored) {
    SequenceRestart restart = sequence.restart();
    return restart == null || restart.sets() != sets(epoch(stored))
        ? stored
        : encode(sequence, restart.position(), afterSet(sequence, epoch(stored)));
  }

  /// Whether the entry shows that the last restart has been stored. An older one cannot tell, and
  /// an addition that relied on it would advance the position from before the restart.
  static boolean followsRestart(SequenceDescriptor sequence, byte[] entry) {
    SequenceRestart restart = sequence.restart();
    return restart == null || sets(epoch(entry)) - restart.sets() > 0;
  }

  /// The lower half wraps without a carry, since a carry would look like a set.
  static long afterReturn(long epoch) {
    return (epoch & (-1L << Integer.SIZE)) | Integer.toUnsignedLong((int) epoch + 1);
  }

  static boolean wasSetBetween(long earlierEpoch, long laterEpoch) {
    return sets(laterEpoch) - sets(earlierEpoch) > 0;
  }
}
