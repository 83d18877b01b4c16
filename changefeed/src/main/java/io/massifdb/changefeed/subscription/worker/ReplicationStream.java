package io.massifdb.changefeed.subscription.worker;

import io.massifdb.changefeed.subscription.apply.Message;
import io.massifdb.changefeed.subscription.source.Publishers;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// The subscriber's end of a replication stream: it unwraps the publisher's messages, confirms
/// positions, and notices a publisher that has gone silent. Confined to one thread.
final class ReplicationStream {
  private static final long STATUS_NANOS = 500_000_000;
  private static final long SILENCE_NANOS = 60_000_000_000L;

  private final Publishers.Connection connection;
  private final Clock clock;
  private final Monitor monitor;
  private long receivedLsn;
  private long sentMicros;
  private long receivedMicros;
  private long confirmedLsn;
  private long confirmedMicros;
  private long statusNanos;

  /// When the stream was last seen to have nothing to read, after having had something.
  private long silentSinceNanos;

  private boolean silent;

  /// What the publisher sends.
  sealed interface Event {}

  record Data(Message message, int bytes) implements Event {}

  /// Every transaction that commits before the position has been sent.
  record Keepalive(long lsn, long micros) implements Event {}

  ReplicationStream(Publishers.Connection connection, Clock clock, Monitor monitor, long lsn) {
    this.connection = connection;
    this.clock = clock;
    this.monitor = monitor;
    this.confirmedLsn = lsn;
    sendStatus(true);
  }

  /// Returns the next event, or null if none has arrived.
  @Nullable Event poll() {
    tend();
    byte[] data = connection.poll();
    if (data == null) {
      requireSign();
      return null;
    }
    silent = false;
    receivedMicros = clock.wallMillis() * 1000;
    ByteBuffer in = ByteBuffer.wrap(data);
    byte kind = data.length == 0 ? 0 : in.get();
    if (kind == 'w' && in.remaining() > 3 * Long.BYTES) {
      long startLsn = in.getLong();
      long endLsn = in.getLong();
      receivedLsn = Math.max(receivedLsn, Math.max(startLsn, endLsn));
      sentMicros = in.getLong() + DateTimes.MICROS_2000;
      return new Data(Message.read(in), data.length);
    }
    if (kind != 'k' || in.remaining() <= 2 * Long.BYTES) {
      throw Message.malformed();
    }
    long lsn = in.getLong();
    receivedLsn = Math.max(receivedLsn, lsn);
    sentMicros = in.getLong() + DateTimes.MICROS_2000;
    if (in.get() != 0) {
      sendStatus(false);
    }
    return new Keepalive(lsn, sentMicros);
  }

  private void requireSign() {
    long now = clock.monotonicNanos();
    if (!silent) {
      silent = true;
      silentSinceNanos = now;
    } else if (now - silentSinceNanos > SILENCE_NANOS) {
      throw new SqlException(
          SqlState.CONNECTION_FAILURE, "terminating logical replication worker due to timeout");
    }
  }

  /// Tells the publisher that it may forget the transactions that commit before the position.
  void confirm(long lsn) {
    if (!hasConfirmed(lsn)) {
      confirmedLsn = lsn;
      sendStatus(false);
    }
  }

  boolean hasConfirmed(long lsn) {
    return lsn <= confirmedLsn;
  }

  /// Keeps the publisher from timing out, and asks it where it stands.
  void tend() {
    if (clock.monotonicNanos() - statusNanos >= STATUS_NANOS) {
      sendStatus(true);
    }
  }

  private void sendStatus(boolean asks) {
    confirmedMicros = clock.wallMillis() * 1000;
    if (asks) {
      statusNanos = clock.monotonicNanos();
    }
    connection.send(
        ByteBuffer.allocate(34)
            .put((byte) 'r')
            .putLong(Math.max(receivedLsn, confirmedLsn))
            .putLong(confirmedLsn)
            .putLong(confirmedLsn)
            .putLong(confirmedMicros - DateTimes.MICROS_2000)
            .put((byte) (asks ? 1 : 0))
            .array());
    monitor.streams(
        new SubscriptionStatus.Stream(
            receivedLsn, sentMicros, receivedMicros, confirmedLsn, confirmedMicros));
  }
}
