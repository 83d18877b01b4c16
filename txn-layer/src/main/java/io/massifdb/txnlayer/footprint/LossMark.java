package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A gateway's entry in the system range: its transactions that began at or before this timestamp
/// may have lost row locks (ADR 0099). It is 0 until the first loss. Calls throw
/// [TimestampUnavailableException] if the system range does not answer within the budget.
public record LossMark(KvSender sender, NodeId gateway, Duration budget) {
  public long read() {
    return found(sender.send(new Request.MetaGet(key()), budget));
  }

  /// Sets the mark if it has the expected value, and returns the value that it has afterwards.
  public long compareAndSet(long expected, long wanted) {
    Answer answer =
        sender.send(new Request.MetaPut(key(), encode(wanted), encode(expected)), budget);
    return answer instanceof Answer.Done ? wanted : found(answer);
  }

  private static long found(Answer answer) {
    if (answer instanceof Answer.Value read) {
      return decode(read.value());
    }
    if (answer instanceof Answer.MetaConflict conflict) {
      return decode(conflict.present());
    }
    throw new TimestampUnavailableException("the system range has answered " + answer);
  }

  private static long decode(byte @Nullable [] value) {
    return value == null ? 0 : ByteBuffer.wrap(value).getLong();
  }

  private static byte @Nullable [] encode(long value) {
    return value == 0 ? null : ByteBuffer.allocate(8).putLong(value).array();
  }

  private Key key() {
    return Keys.append(Keys.LOCK_LOSSES, ByteBuffer.allocate(4).putInt(gateway.value()).array());
  }
}
