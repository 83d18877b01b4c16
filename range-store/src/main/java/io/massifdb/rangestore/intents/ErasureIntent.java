package io.massifdb.rangestore.intents;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.erasures.ErasedRows;
import io.massifdb.rangestore.erasures.Erasure;
import io.massifdb.rangestore.versions.VersionKey;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An erasure before its commit: a run whose intents are all the same deletion, and whose keys are
/// [ErasedRows] instead of a list (ADR 0184). It begins like an [IntentRun], and lies where one
/// would.
///
/// ```
/// format (1 byte, value 5), B (8), varint count, last key, timestamp (8), gateway (4), anchor,
/// varint sequence, key bytes (8), value bytes (8), S (8), varint count, the spared keys
/// ```
///
/// @param intent the intent at each of the rows
/// @param keyBytes the size of the rows' keys together
/// @param valueBytes the size of the values that it deletes
public record ErasureIntent(
    ErasedRows rows, Intent intent, int count, long keyBytes, long valueBytes) {
  private static final int FORMAT = 5;

  /// Whether an entry of the family INTENT is an erasure.
  public static boolean is(byte[] encoded) {
    return encoded[0] == FORMAT;
  }

  public void writeTo(WriteBatch into) {
    ByteSink sink =
        IntentRun.header(
                FORMAT, intent, count, VersionKey.firstAbove(rows.span().end().bytes()), 64)
            .varint(intent.values().getFirst().sequence())
            .i64(keyBytes)
            .i64(valueBytes);
    rows.encode(sink);
    into.put(Family.INTENT, IntentRun.engineKey(rows.span()), sink.toBytes());
  }

  static ErasureIntent decode(byte[] engineKey, byte[] encoded) {
    ByteSource source = new ByteSource(encoded, 1);
    TransactionId transaction = new TransactionId(source.timestamp());
    int count = source.varint();
    KeySpan span = new KeySpan(IntentRun.firstKey(engineKey), source.key().next());
    Timestamp timestamp = source.timestamp();
    NodeId gateway = new NodeId(source.i32());
    Key anchor = source.key();
    Intent.Provisional deletion = new Intent.Provisional(source.varint(), null);
    long keyBytes = source.i64();
    long valueBytes = source.i64();
    return new ErasureIntent(
        ErasedRows.decode(span, source),
        new Intent(transaction, anchor, gateway, timestamp, List.of(deletion)),
        count,
        keyBytes,
        valueBytes);
  }

  /// Returns its intents within the bounds as an ordinary run, or null if it has none there.
  @Nullable IntentRun expand(EngineReader engine, KeySpan bounds) {
    List<IntentRun.Member> members = new ArrayList<>();
    for (Key row : rows.list(engine, bounds, intent.timestamp())) {
      members.add(new IntentRun.Member(row, intent));
    }
    return members.isEmpty() ? null : IntentRun.of(members);
  }

  /// Returns what takes its place at the commit, or null if it came too late to be part of that.
  public @Nullable Erasure committedAt(Timestamp at) {
    return intent.timestamp().isAfter(at) ? null : new Erasure(rows, at, intent.transaction());
  }

  /// Returns what it adds to its range's statistics, which count it like the intents that it stands
  /// for.
  public RangeStatistics statistics() {
    return new RangeStatistics(0, 0, 0, 0, deletionBytes(), count, 0);
  }

  /// Returns the change of the statistics by its resolution.
  public RangeStatistics statisticsOfResolution(boolean commits) {
    long bytes = deletionBytes();
    return commits
        ? new RangeStatistics(-bytes - valueBytes, -count, bytes, count, -bytes, -count, 0)
        : new RangeStatistics(0, 0, 0, 0, -bytes, -count, 0);
  }

  private long deletionBytes() {
    return keyBytes + (long) count * RangeStatistics.TIMESTAMP_BYTES;
  }
}
