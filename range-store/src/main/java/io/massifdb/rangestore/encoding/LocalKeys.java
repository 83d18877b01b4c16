package io.massifdb.rangestore.encoding;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.replication.EngineSpan;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The range-local keys of family META. They sort above all user keys, and ids and timestamps take
/// 8 bytes.
///
/// - `0xF8, anchor, B`: a transaction record, which follows its anchor in a split
/// - `0xF9, range id`: the range's descriptor and thresholds
/// - `0xFA, range id`: the term and sequence of the last applied command
/// - `0xFB, range id`: the locks that a lease handed over to the next one
/// - `0xFC, range id`: the history threshold, absent until versions are moved
/// - `0xFD, first key, B, strength, end key`: a prepared lock, which a split cuts
/// - `0xFE, end key`: a committed erasure, which a split cuts
public final class LocalKeys {
  private static final Key RECORDS = Key.of(0xF8);

  private static final int RANGE_STATE = 0xF9;
  private static final int LAST_COMMAND = 0xFA;
  private static final int LEFT_LOCKS = 0xFB;
  private static final int HISTORY_THRESHOLD = 0xFC;
  private static final int PREPARED_LOCKS = 0xFD;
  private static final Key ERASURES = Key.of(0xFE);

  private LocalKeys() {}

  public static Key rangeState(RangeId range) {
    return local(RANGE_STATE, range);
  }

  public static Key lastCommand(RangeId range) {
    return local(LAST_COMMAND, range);
  }

  public static Key leftLocks(RangeId range) {
    return local(LEFT_LOCKS, range);
  }

  /// Returns the key of the timestamp below which readers need the family HISTORY.
  public static Key historyThreshold(RangeId range) {
    return local(HISTORY_THRESHOLD, range);
  }

  /// Returns the spans of all replicated state of a range.
  public static List<EngineSpan> spansOf(RangeDescriptor range) {
    KeySpan keys = range.span();
    List<EngineSpan> spans = new ArrayList<>();
    spans.add(span(Family.DATA, keys));
    spans.add(span(Family.HISTORY, keys));
    spans.add(span(Family.INTENT, keys));
    // Only the system area and the directory have unversioned entries.
    KeySpan unversioned = keys.intersect(new KeySpan(Key.MIN, Keys.CATALOG_START));
    if (unversioned != null) {
      spans.add(span(Family.META, unversioned));
    }
    spans.add(span(Family.META, records(keys)));
    spans.add(span(Family.META, KeySpan.of(rangeState(range.id()))));
    spans.add(span(Family.META, KeySpan.of(lastCommand(range.id()))));
    spans.add(span(Family.META, KeySpan.of(leftLocks(range.id()))));
    spans.add(span(Family.META, KeySpan.of(historyThreshold(range.id()))));
    spans.add(span(Family.META, preparedLocks(keys)));
    spans.add(span(Family.META, erasures(keys)));
    return spans;
  }

  private static EngineSpan span(Family family, KeySpan keys) {
    return new EngineSpan(family, keys.start().bytes(), keys.end().bytes());
  }

  private static Key local(int area, RangeId range) {
    return new Key(ByteBuffer.allocate(9).put((byte) area).putLong(range.value()).array());
  }

  /// Returns the key of a transaction's record. Its latch and its floor in the timestamp cache use
  /// the same key.
  public static Key record(Key anchor, TransactionId transaction) {
    byte[] anchorBytes = anchor.bytes();
    return new Key(
        ByteBuffer.allocate(1 + anchorBytes.length + 8)
            .put(RECORDS.bytes())
            .put(anchorBytes)
            .putLong(transaction.begin().value())
            .array());
  }

  /// Returns the begin timestamp in the key of a record or receipt, and ZERO for any other key of
  /// the family META.
  public static Timestamp beginIn(ByteBuffer key) {
    return key.remaining() > Long.BYTES && key.get(key.position()) == RECORDS.bytes()[0]
        ? new Timestamp(key.getLong(key.limit() - Long.BYTES))
        : Timestamp.ZERO;
  }

  public static Key anchorOf(byte[] record) {
    return new Key(Arrays.copyOfRange(record, 1, record.length - 8));
  }

  public static TransactionId transactionOf(byte[] record) {
    long begin = ByteBuffer.wrap(record, record.length - 8, 8).getLong();
    return new TransactionId(new Timestamp(begin));
  }

  /// All records whose anchors lie in the span.
  public static KeySpan records(KeySpan anchors) {
    Key start = Keys.append(RECORDS, anchors.start().bytes());
    return new KeySpan(start, Keys.append(RECORDS, anchors.end().bytes()));
  }

  /// Returns the key of the erasure whose span has this end.
  public static Key erasure(Key end) {
    return Keys.append(ERASURES, end.bytes());
  }

  public static boolean isErasure(ByteBuffer key) {
    return key.hasRemaining() && key.get(key.position()) == ERASURES.bytes()[0];
  }

  public static Key endOfErasure(byte[] erasure) {
    return new Key(Arrays.copyOfRange(erasure, 1, erasure.length));
  }

  /// All erasures whose last keys lie in the span.
  public static KeySpan erasures(KeySpan span) {
    return new KeySpan(erasure(span.start().next()), erasure(span.end().next()));
  }

  /// Returns the start of the keys of the prepared locks that begin at a key.
  public static ByteSink preparedLocksAt(Key start) {
    return escaped(start).u8(0).u8(1);
  }

  /// All prepared locks that begin in the span.
  public static KeySpan preparedLocks(KeySpan starts) {
    return new KeySpan(
        new Key(escaped(starts.start()).toBytes()), new Key(escaped(starts.end()).toBytes()));
  }

  /// The first key of a span may be a prefix of a range's boundary. Escaping its zeros keeps the
  /// order whatever follows it.
  private static ByteSink escaped(Key key) {
    ByteSink sink = new ByteSink(2 * key.length() + 16).u8(PREPARED_LOCKS);
    for (byte each : key.bytes()) {
      sink.u8(each & 0xFF);
      if (each == 0) {
        sink.u8(0xFF);
      }
    }
    return sink;
  }
}
