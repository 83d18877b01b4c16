package io.massifdb.rangestore.intents;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Two or more intents of one transaction in one entry of the family INTENT (ADR 0129). A run loses
/// nothing: each key gets back the [Intent] that was put in. Immutable.
///
/// The entry lies under the successor of the run's first key. No row has that key, and it is always
/// in the run's range.
///
/// ```
/// format (1 byte, value 3), B (8), varint count, last key, timestamp (8), gateway (4), anchor
/// for each intent: key, varint length of the rest,
///     varint (8 * values + 4 if exclusive + 2 if a floor follows + 1 if a timestamp follows),
///     [timestamp (8)], [varint floor],
///     for each value: varint sequence, varint (0 for a deletion, else 1 + length), bytes
/// ```
///
/// A key is a varint length and its bytes.
public final class IntentRun {
  private static final int FORMAT = 3;
  private static final int HAS_TIMESTAMP = 1;
  private static final int HAS_FLOOR = 2;
  private static final int IS_EXCLUSIVE = 4;
  private static final int FLAG_BITS = 3;

  /// The usual size of an intent in a run, without its key and values.
  private static final int OVERHEAD_BYTES = 8;

  private final byte[] encoded;
  private final TransactionId transaction;
  private final Timestamp timestamp;
  private final NodeId gateway;
  private final Key anchor;

  /// Where each key's bytes start and end.
  private final int[] keyStarts;

  private final int[] keyEnds;

  /// An intent with its key.
  public record Member(Key key, Intent intent) {
    public long bytes() {
      return key.length() + intent.valueBytes() + OVERHEAD_BYTES;
    }
  }

  private IntentRun(byte[] encoded) {
    this.encoded = encoded;
    ByteSource source = new ByteSource(encoded, 1);
    transaction = new TransactionId(source.timestamp());
    int count = source.varint();
    source.skip(source.varint());
    timestamp = source.timestamp();
    gateway = new NodeId(source.i32());
    anchor = source.key();
    keyStarts = new int[count];
    keyEnds = new int[count];
    for (int i = 0; i < count; i++) {
      int length = source.varint();
      keyStarts[i] = source.position();
      source.skip(length);
      keyEnds[i] = source.position();
      source.skip(source.varint());
    }
  }

  /// Whether an entry of the family INTENT is a run or an erasure, and not a single intent.
  public static boolean is(byte[] encoded) {
    return encoded[0] == FORMAT || ErasureIntent.is(encoded);
  }

  /// False if the engine key shows that its entry is a single intent.
  static boolean mayLieUnder(byte[] engineKey) {
    return engineKey.length > 0 && engineKey[engineKey.length - 1] == 0;
  }

  public static byte[] engineKey(KeySpan run) {
    return run.start().next().bytes();
  }

  /// Returns the first key of the run that lies under the engine key.
  static Key firstKey(byte[] engineKey) {
    return new Key(Arrays.copyOf(engineKey, engineKey.length - 1));
  }

  /// Reads only the header.
  static RunDirectory.Entry describe(byte[] engineKey, byte[] encoded) {
    ByteSource source = new ByteSource(encoded, 1);
    TransactionId owner = new TransactionId(source.timestamp());
    int count = source.varint();
    return new RunDirectory.Entry(
        new KeySpan(firstKey(engineKey), source.key().next()),
        owner,
        count,
        ErasureIntent.is(encoded));
  }

  /// Decodes an entry that is no [ErasureIntent].
  public static IntentRun decode(byte[] encoded) {
    if (encoded[0] != FORMAT) {
      throw new AssertionError("run of unknown format " + encoded[0]);
    }
    return new IntentRun(encoded);
  }

  /// Decodes any entry. An [ErasureIntent] becomes the run of its intents within the bounds, or
  /// null if it has none there.
  static @Nullable IntentRun decode(
      EngineReader engine, byte[] engineKey, byte[] encoded, KeySpan bounds) {
    return ErasureIntent.is(encoded)
        ? ErasureIntent.decode(engineKey, encoded).expand(engine, bounds)
        : decode(encoded);
  }

  /// Adds a run to the batch, and returns its span.
  ///
  /// @param members at least two intents of one transaction, in key order
  public static KeySpan write(List<Member> members, WriteBatch into) {
    KeySpan span = new KeySpan(members.getFirst().key(), members.getLast().key().next());
    into.put(Family.INTENT, engineKey(span), encode(members));
    return span;
  }

  static IntentRun of(List<Member> members) {
    return new IntentRun(encode(members));
  }

  static ByteSink header(int format, Intent first, int count, Key last, int expectedBytes) {
    return new ByteSink(expectedBytes)
        .u8(format)
        .i64(first.transaction().begin().value())
        .varint(count)
        .key(last)
        .i64(first.timestamp().value())
        .i32(first.gateway().value())
        .key(first.anchor());
  }

  private static byte[] encode(List<Member> members) {
    Intent first = members.getFirst().intent();
    long bytes = 64L + first.anchor().length();
    for (Member member : members) {
      bytes += member.bytes();
    }
    ByteSink sink =
        header(FORMAT, first, members.size(), members.getLast().key(), Math.toIntExact(bytes));
    ByteSink rest = new ByteSink(64);
    for (Member member : members) {
      rest.clear();
      encode(member.intent(), first, rest);
      sink.key(member.key()).bytes(rest);
    }
    return sink.toBytes();
  }

  private static void encode(Intent intent, Intent first, ByteSink into) {
    if (!intent.isOf(first.transaction())) {
      throw new AssertionError("a run of " + first.transaction() + " and " + intent.transaction());
    }
    boolean hasTimestamp = !intent.timestamp().equals(first.timestamp());
    boolean hasFloor = intent.floor() != 0;
    into.varint(
        intent.values().size() << FLAG_BITS
            | (intent.exclusive() ? IS_EXCLUSIVE : 0)
            | (hasTimestamp ? HAS_TIMESTAMP : 0)
            | (hasFloor ? HAS_FLOOR : 0));
    if (hasTimestamp) {
      into.i64(intent.timestamp().value());
    }
    if (hasFloor) {
      into.varint(intent.floor());
    }
    for (Intent.Provisional provisional : intent.values()) {
      byte[] value = provisional.value();
      into.varint(provisional.sequence()).varint(value == null ? 0 : value.length + 1);
      if (value != null) {
        into.raw(value);
      }
    }
  }

  public int size() {
    return keyStarts.length;
  }

  public Key key(int index) {
    return new Key(Arrays.copyOfRange(encoded, keyStarts[index], keyEnds[index]));
  }

  public Intent intent(int index) {
    ByteSource source = new ByteSource(encoded, keyEnds[index]);
    var _ = source.varint();
    int head = source.varint();
    Timestamp at = (head & HAS_TIMESTAMP) != 0 ? source.timestamp() : timestamp;
    int floor = (head & HAS_FLOOR) != 0 ? source.varint() : 0;
    boolean exclusive = (head & IS_EXCLUSIVE) != 0;
    int count = head >>> FLAG_BITS;
    if (count == 1) {
      return new Intent(transaction, anchor, gateway, at, floor, List.of(value(source)), exclusive);
    }
    List<Intent.Provisional> values = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      values.add(value(source));
    }
    return new Intent(transaction, anchor, gateway, at, floor, values, exclusive);
  }

  private static Intent.Provisional value(ByteSource source) {
    int sequence = source.varint();
    int length = source.varint();
    return new Intent.Provisional(sequence, length == 0 ? null : source.raw(length - 1));
  }

  public List<Member> members() {
    List<Member> members = new ArrayList<>(size());
    for (int i = 0; i < size(); i++) {
      members.add(new Member(key(i), intent(i)));
    }
    return members;
  }

  /// Returns about how many bytes the intent takes.
  public int bytes(int index) {
    return (index + 1 < size() ? keyStarts[index + 1] : encoded.length) - keyStarts[index];
  }

  /// Returns the index of the first key at or after this one, or the size.
  public int ceiling(Key key) {
    int low = 0;
    int high = size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (compare(middle, key) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  public @Nullable Intent find(Key key) {
    int index = ceiling(key);
    return index < size() && compare(index, key) == 0 ? intent(index) : null;
  }

  private int compare(int index, Key key) {
    return Arrays.compareUnsigned(
        encoded, keyStarts[index], keyEnds[index], key.bytes(), 0, key.length());
  }
}
