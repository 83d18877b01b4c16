package io.massifdb.rangestore.intents;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The uncommitted values of one transaction at one key. A key has at most one intent. Another
/// transaction that finds it looks up the owner's record at `anchor`.
///
/// It is stored in family INTENT under the row's key: format (1 byte, 4 if it is exclusive and
/// otherwise 2), B (8), timestamp (8), gateway (4), floor (4, absent in format 1), anchor (varint
/// length, bytes) and a varint count. Then each value follows in sequence order: sequence (4), kind
/// (1; 0 is a deletion, 1 a value), and for a value its varint length and bytes.
///
/// @param floor puts at or below this sequence were rolled back and are ignored (scenario F30)
/// @param values empty if the intent was written as a lock or all values were rolled back; it then
///   still blocks other writers
/// @param exclusive whether it stands for a FOR UPDATE lock, which the lock table may have dropped
public record Intent(
    TransactionId transaction,
    Key anchor,
    NodeId gateway,
    Timestamp timestamp,
    int floor,
    List<Provisional> values,
    boolean exclusive) {
  private static final int FORMAT = 2;
  private static final int FORMAT_EXCLUSIVE = 4;
  private static final int FORMAT_WITHOUT_FLOOR = 1;

  public Intent {
    values = List.copyOf(values);
  }

  public Intent(
      TransactionId transaction,
      Key anchor,
      NodeId gateway,
      Timestamp timestamp,
      List<Provisional> values) {
    this(transaction, anchor, gateway, timestamp, 0, values, false);
  }

  /// The value of one write; null is a deletion.
  public record Provisional(int sequence, byte @Nullable [] value) {}

  /// Null when all values were rolled back.
  public @Nullable Provisional newest() {
    return values.isEmpty() ? null : values.getLast();
  }

  /// Returns the value that the transaction itself reads at a sequence, or null if it reads the
  /// committed version.
  public @Nullable Provisional visible(int readSequence) {
    for (int i = values.size() - 1; i >= 0; i--) {
      if (values.get(i).sequence() <= readSequence) {
        return values.get(i);
      }
    }
    return null;
  }

  /// Whether a write with this or a later sequence was already applied or rolled back here.
  public boolean isPast(int sequence) {
    return sequence <= floor || (!values.isEmpty() && values.getLast().sequence() >= sequence);
  }

  /// Returns the intent without the values in `(above, upTo]`, and with a floor that rejects their
  /// retries.
  public Intent trimmed(int above, int upTo) {
    List<Provisional> kept =
        values.stream()
            .filter(value -> value.sequence() <= above || value.sequence() > upTo)
            .toList();
    return new Intent(
        transaction, anchor, gateway, timestamp, Math.max(floor, upTo), kept, exclusive);
  }

  public boolean holds(int sequence) {
    return values.stream().anyMatch(value -> value.sequence() == sequence);
  }

  public boolean isOf(@Nullable TransactionId other) {
    return transaction.equals(other);
  }

  /// The intent after one more write; its timestamp never decreases (R4).
  public Intent with(Provisional value, Timestamp at) {
    List<Provisional> more = new ArrayList<>(values);
    more.add(value);
    return new Intent(
        transaction, anchor, gateway, Timestamp.max(timestamp, at), floor, more, exclusive);
  }

  public Intent asExclusive() {
    return new Intent(transaction, anchor, gateway, timestamp, floor, values, true);
  }

  /// Keeps the newest value and those visible at one of the ascending sequences. An empty list
  /// keeps all.
  public Intent pruned(List<Integer> liveSequences) {
    if (liveSequences.isEmpty()) {
      return this;
    }
    List<Provisional> kept = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      int found = Collections.binarySearch(liveSequences, values.get(i).sequence());
      int reader = found >= 0 ? found : -found - 1;
      if (i == values.size() - 1
          || (reader < liveSequences.size()
              && liveSequences.get(reader) < values.get(i + 1).sequence())) {
        kept.add(values.get(i));
      }
    }
    return new Intent(transaction, anchor, gateway, timestamp, floor, kept, exclusive);
  }

  public long valueBytes() {
    long bytes = 0;
    for (Provisional provisional : values) {
      byte[] value = provisional.value();
      bytes += value == null ? 0 : value.length;
    }
    return bytes;
  }

  public byte[] encode() {
    ByteSink sink =
        new ByteSink(64)
            .u8(exclusive ? FORMAT_EXCLUSIVE : FORMAT)
            .i64(transaction.begin().value())
            .i64(timestamp.value())
            .i32(gateway.value())
            .i32(floor)
            .key(anchor)
            .varint(values.size());
    for (Provisional provisional : values) {
      byte[] value = provisional.value();
      sink.i32(provisional.sequence()).u8(value == null ? 0 : 1);
      if (value != null) {
        sink.bytes(value);
      }
    }
    return sink.toBytes();
  }

  static Intent decode(byte[] encoded) {
    ByteSource source = new ByteSource(encoded);
    int format = source.u8();
    if (format != FORMAT && format != FORMAT_EXCLUSIVE && format != FORMAT_WITHOUT_FLOOR) {
      throw new AssertionError("intent of unknown format " + format);
    }
    TransactionId transaction = new TransactionId(source.timestamp());
    Timestamp timestamp = source.timestamp();
    NodeId gateway = new NodeId(source.i32());
    int floor = format == FORMAT_WITHOUT_FLOOR ? 0 : source.i32();
    Key anchor = source.key();
    int count = source.varint();
    List<Provisional> values = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int sequence = source.i32();
      values.add(new Provisional(sequence, source.u8() == 0 ? null : source.bytes()));
    }
    return new Intent(
        transaction, anchor, gateway, timestamp, floor, values, format == FORMAT_EXCLUSIVE);
  }

  /// Whether a KEY_SHARED lock must wait for this intent.
  public boolean blocksKeyShare() {
    return exclusive || deletes();
  }

  /// Whether the row is gone if the transaction commits as it stands.
  public boolean deletes() {
    Provisional last = newest();
    return last != null && last.value() == null;
  }
}
