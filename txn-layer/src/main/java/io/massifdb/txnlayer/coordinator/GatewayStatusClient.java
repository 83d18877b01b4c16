package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.TransactionStatusSource;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.TransportException;
import io.massifdb.txnlayer.leader.MessageCodec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;

/// Asks a gateway's [TransactionRegistry] about one of its transactions. Thread-safe.
record GatewayStatusClient(TransactionRegistry own, Transport transport, Clock clock)
    implements TransactionStatusSource {
  private static final Duration TIMEOUT = Duration.ofMillis(500);

  @Override
  public CoordinatorStatus status(NodeId gateway, TransactionId transaction) {
    if (gateway.equals(transport.self())) {
      return statusOf(own.isAlive(transaction));
    }
    CompletableFuture<byte[]> reply = ask(gateway, transaction, List.of());
    try {
      return clock.await(reply, TIMEOUT)
          ? statusOf(MessageCodec.statusAlive(reply.join()))
          : CoordinatorStatus.SILENT;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return CoordinatorStatus.ALIVE;
    } catch (CompletionException e) {
      boolean refused = e.getCause() instanceof TransportException failure && !failure.sent();
      return refused ? CoordinatorStatus.UNREACHABLE : CoordinatorStatus.SILENT;
    }
  }

  @Override
  public List<Key> onlyLocked(NodeId gateway, TransactionId transaction, List<Key> keys) {
    if (gateway.equals(transport.self())) {
      return own.onlyLocked(transaction, keys);
    }
    return replyIfAny(gateway, transaction, keys).map(MessageCodec::onlyLocked).orElse(List.of());
  }

  @Override
  public boolean isAdvancing(NodeId gateway, TransactionId transaction) {
    if (gateway.equals(transport.self())) {
      return own.isAdvancing(transaction);
    }
    return replyIfAny(gateway, transaction, List.of())
        .filter(MessageCodec::statusAdvancing)
        .isPresent();
  }

  private Optional<byte[]> replyIfAny(NodeId gateway, TransactionId transaction, List<Key> rows) {
    CompletableFuture<byte[]> reply = ask(gateway, transaction, rows);
    try {
      var _ = clock.await(reply, TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return reply.state() == Future.State.SUCCESS
        ? Optional.of(reply.resultNow())
        : Optional.empty();
  }

  private CompletableFuture<byte[]> ask(NodeId gateway, TransactionId transaction, List<Key> rows) {
    return transport.call(
        gateway,
        Transport.Channel.TRANSACTION_STATUS,
        MessageCodec.statusRequest(transaction, rows),
        TIMEOUT);
  }

  private static CoordinatorStatus statusOf(boolean alive) {
    return alive ? CoordinatorStatus.ALIVE : CoordinatorStatus.ENDED;
  }
}
