package io.massifdb.changefeed.protocol;

import io.massifdb.changefeed.decode.DecodedTransaction;
import io.massifdb.changefeed.decode.Decoder;
import io.massifdb.changefeed.decode.StreamServices;
import io.massifdb.changefeed.pgoutput.OutputOptions;
import io.massifdb.changefeed.slot.Lsn;
import io.massifdb.changefeed.slot.ReplicationSettings;
import io.massifdb.changefeed.slot.SlotLease;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.StreamingClient;
import io.massifdb.systemcatalog.state.SlotStatus;
import java.nio.ByteBuffer;
import java.time.Duration;

/// Streams a slot's transactions to a client until that client ends the stream. It never blocks on
/// the socket: while the client is behind, it goes on reading the client's reports and watching the
/// timeout. So a slow client costs one spooled transaction and no more.
final class Sender {
  private static final Duration FEED_WAIT = Duration.ofMillis(50);
  private static final Backoff WRITE_WAIT =
      Backoff.constant("replication-write", Duration.ofMillis(5));
  private static final long SERVICE_NANOS = 20_000_000;
  private static final long KEEPALIVE_NANOS = 250_000_000;
  private static final long CAUGHT_UP_MILLIS = 3_000;
  private static final int STATUS_BYTES = 34;

  private final StreamServices services;
  private final Clock clock;
  private final MessageWriter writer;
  private final StreamingClient client;
  private final SessionReplication slots;
  private final SlotLease lease;
  private final OutputOptions options;

  /// Every transaction that commits before this position has been sent.
  private long sentLsn;

  /// The client must confirm this position before the slot may advance over idle time on its own.
  private long awaitedLsn;

  private long writeLsn;
  private long flushLsn;
  private long replayLsn;
  private long replyMicros;
  private long heardNanos;
  private long servedNanos;
  private long keepaliveNanos;
  private boolean replyRequested;
  private boolean replyOwed;
  private boolean caughtUp;

  /// Thrown when the client sends CopyDone, possibly in the middle of a transaction.
  private static final class Ended extends RuntimeException {
    Ended() {
      super(null, null, false, false);
    }
  }

  Sender(
      StreamServices services,
      MessageWriter writer,
      StreamingClient client,
      SessionReplication slots,
      SlotLease lease,
      OutputOptions options) {
    this.services = services;
    this.clock = services.feeds().clock();
    this.writer = writer;
    this.client = client;
    this.slots = slots;
    this.lease = lease;
    this.options = options;
  }

  void run(long requestedLsn) {
    sentLsn = Math.max(requestedLsn, lease.position().resumeLsn(options.key()));
    awaitedLsn = requestedLsn;
    try (Decoder decoder = slots.decoder(options, sentLsn, lease, this::serveIfDue)) {
      heardNanos = clock.monotonicNanos();
      servedNanos = heardNanos - SERVICE_NANOS;
      keepaliveNanos = heardNanos - KEEPALIVE_NANOS;
      writer.copyBoth();
      serve();
      lease.store(); // so that pg_stat_replication shows the stream at once
      while (true) {
        step(decoder);
      }
    } catch (Ended _) {
      // The caller completes the command.
    } catch (RuntimeException e) {
      takeLastReports();
      throw e;
    }
  }

  private void step(Decoder decoder) {
    try (DecodedTransaction transaction = decoder.next(FEED_WAIT)) {
      if (transaction != null) {
        decoder.send(transaction, this::send);
        awaitedLsn = Lsn.of(transaction.commit());
      }
      sentLsn = Math.max(sentLsn, Lsn.of(decoder.position()));
      caughtUp = clock.wallMillis() - decoder.position().millis() < CAUGHT_UP_MILLIS;
      if (lease.position().confirmedLsn() >= awaitedLsn) {
        lease.quiet(sentLsn, options.key());
      }
      if (transaction == null) {
        serve();
      }
    }
  }

  private void send(long lsn, byte[] message, boolean describes) {
    slots.check(lease);
    serveIfDue();
    while (!client.isWritable() || !lease.isCurrent()) {
      if (!WRITE_WAIT.tryPause(clock)) {
        throw new SqlException(SqlState.QUERY_CANCELED, "canceling statement due to user request");
      }
      serve();
    }
    long shown = describes ? 0 : lsn;
    ByteBuffer data = ByteBuffer.allocate(25 + message.length).put((byte) 'w');
    writer.copyData(data.putLong(shown).putLong(shown).putLong(now()).put(message).array());
  }

  private void serveIfDue() {
    if (clock.monotonicNanos() - servedNanos >= SERVICE_NANOS) {
      serve();
    }
  }

  /// Reads the client's messages, keeps the connection alive and sends what is buffered.
  private void serve() {
    for (FrontendMessage message = client.poll(); message != null; message = client.poll()) {
      receive(message);
    }
    slots.check(lease);
    servedNanos = clock.monotonicNanos();
    lease.show(
        new SlotStatus.Sender(caughtUp, sentLsn, writeLsn, flushLsn, replayLsn, replyMicros));
    long silence = servedNanos - heardNanos;
    long timeout = services.feeds().settings().get(ReplicationSettings.SENDER_TIMEOUT).toNanos();
    if (silence > timeout) {
      client.disconnect();
      throw new SqlException(
          SqlState.CONNECTION_FAILURE, "terminating walsender process due to replication timeout");
    }
    if (!client.isWritable()) {
      return;
    }
    boolean asks = silence > timeout / 2 && !replyRequested;
    if (asks || replyOwed || servedNanos - keepaliveNanos >= KEEPALIVE_NANOS) {
      ByteBuffer keepalive = ByteBuffer.allocate(18).put((byte) 'k').putLong(sentLsn);
      writer.copyData(keepalive.putLong(now()).put((byte) (asks ? 1 : 0)).array());
      keepaliveNanos = servedNanos;
      replyRequested |= asks;
      replyOwed = false;
    }
    if (client.isWritable()) {
      writer.flush();
    }
  }

  private void receive(FrontendMessage message) {
    heardNanos = clock.monotonicNanos();
    replyRequested = false;
    switch (message) {
      case FrontendMessage.CopyData(byte[] data)
          when data.length == STATUS_BYTES && data[0] == 'r' ->
          status(ByteBuffer.wrap(data, 1, STATUS_BYTES - 1));
      case FrontendMessage.CopyData(byte[] data) when data.length > 0 && data[0] == 'h' -> {
        // Hot standby feedback concerns VACUUM, which MassifDB does not have.
      }
      case FrontendMessage.CopyDone _ -> throw new Ended();
      case FrontendMessage.Terminate _ -> {
        client.disconnect();
        throw new SqlException(SqlState.CONNECTION_FAILURE, "the client has ended the connection");
      }
      default ->
          throw new SqlException(
              SqlState.PROTOCOL_VIOLATION, "unexpected message in a replication stream");
    }
  }

  private void status(ByteBuffer report) {
    writeLsn = report.getLong();
    flushLsn = report.getLong();
    replayLsn = report.getLong();
    report.getLong(); // the client's clock
    replyOwed |= report.get() != 0;
    replyMicros = services.feeds().clock().wallMillis() * 1000;
    // A client cannot have flushed more than it was sent.
    lease.confirm(Math.min(flushLsn, sentLsn));
  }

  /// Reads the remaining reports, since a client often confirms its position and disconnects at
  /// once.
  private void takeLastReports() {
    try {
      for (FrontendMessage message = client.poll(); message != null; message = client.poll()) {
        receive(message);
      }
    } catch (SqlException | Ended _) {
      // The stream has ended already, and for another reason.
    }
  }

  private long now() {
    return services.feeds().clock().wallMillis() * 1000 - DateTimes.MICROS_2000;
  }
}
