package io.massifdb.sqlengine.transaction.notification;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Notifications;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.state.StatementErrors;
import io.massifdb.sqlengine.state.notification.Inbox;
import io.massifdb.sqlengine.state.notification.Notification;
import io.massifdb.sqlengine.state.notification.NotificationHub;
import io.massifdb.sqlengine.state.notification.NotificationRequests.Request;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.Characteristics;
import io.massifdb.sqlengine.transaction.DeferredWork;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.txnlayer.CommitResult;
import io.massifdb.txnlayer.InternalTransactions.Retries;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A session's channels, and the notifications that wait to be sent to its client. The hub calls
/// [#receive]; the session's thread calls everything else.
public final class SessionNotifications implements Notifications, NotificationHub.Listener {
  private static final Logger LOG = LoggerFactory.getLogger(SessionNotifications.class);

  private final NotificationHub hub;
  private final TransactionCoordinator coordinator;
  private final BlockStatus status;
  private final Characteristics characteristics;
  private final KvTransaction kv;
  private final DeferredWork deferredWork;
  private final long databaseId;
  private final int processId;
  private final Set<String> channels = new LinkedHashSet<>();
  private volatile Inbox arrived = new Inbox();

  /// The channels, and those that a committing transaction is about to add.
  private final Set<String> wanted = ConcurrentHashMap.newKeySet();

  private volatile Runnable onArrival = () -> {};

  public SessionNotifications(
      TransactionCoordinator transactions,
      NotificationHub hub,
      BlockStatus status,
      Characteristics characteristics,
      KvTransaction kv,
      DeferredWork deferredWork,
      long databaseId,
      int processId) {
    this.hub = hub;
    this.coordinator = transactions;
    this.status = status;
    this.characteristics = characteristics;
    this.kv = kv;
    this.deferredWork = deferredWork;
    this.databaseId = databaseId;
    this.processId = processId;
  }

  /// The `action` runs on another thread and must not block.
  public void onArrival(Runnable action) {
    onArrival = action;
  }

  // ---- transaction state

  public void request(Request request) {
    status.ensure();
    deferredWork.notifications().add(request);
  }

  @Override
  public void send(String channel, String payload) {
    request(new Request.Notify(channel, payload));
  }

  @Override
  public List<String> listening() {
    return List.copyOf(channels);
  }

  /// Does the steps that can fail: registers the session as a listener, and writes the
  /// notifications in the transaction unless it is read-only.
  public void beforeCommit(List<Request> requests) {
    if (requests.isEmpty()) {
      return;
    }
    boolean begins =
        channels.isEmpty() && requests.stream().anyMatch(Request.Listen.class::isInstance);
    if (begins) {
      leave(); // A LISTEN whose commit failed may have left the session registered.
    }
    for (Request request : requests) {
      if (request instanceof Request.Listen(String channel)) {
        wanted.add(channel);
      }
    }
    if (begins) {
      hub.add(this);
    }
    List<Notification> sent = sent(requests);
    if (!sent.isEmpty() && !characteristics.isReadOnly()) {
      hub.send(kv.open(), databaseId, sent);
    }
  }

  /// @param readOnly whether the transaction was read-only, so that its notifications still have to
  ///   be written
  public void afterCommit(List<Request> requests, boolean readOnly) {
    if (requests.isEmpty()) {
      return;
    }
    requests.forEach(this::apply);
    wanted.retainAll(channels);
    if (channels.isEmpty()) {
      leave();
    }
    List<Notification> sent = sent(requests);
    if (sent.isEmpty()) {
      return;
    }
    if (readOnly) {
      Retries always = new Retries(Integer.MAX_VALUE, StatementErrors::isRetryable);
      var _ =
          coordinator.run(IsolationLevel.READ_COMMITTED, false, always, it -> sendAlone(it, sent));
    }
    hub.sent();
    if (!channels.isEmpty()) {
      receiveOwnNotifications();
    }
  }

  /// Delivers the session's own notifications before its next statement, as PostgreSQL does. A
  /// failure does not affect the commit.
  private void receiveOwnNotifications() {
    try {
      hub.catchUp();
    } catch (RuntimeException e) {
      LOG.debug("could not read notifications; they will be delivered later", e);
    }
  }

  private List<Notification> sent(List<Request> requests) {
    List<Notification> sent = new ArrayList<>();
    for (Request request : requests) {
      if (request instanceof Request.Notify(String channel, String payload)) {
        sent.add(new Notification(processId, channel, payload));
      }
    }
    return sent;
  }

  private CommitResult sendAlone(Transaction own, List<Notification> sent) {
    hub.send(own, databaseId, sent);
    return own.commit();
  }

  // ---- session state

  private void apply(Request request) {
    switch (request) {
      case Request.Listen(String channel) -> channels.add(channel);
      case Request.Unlisten(String channel) when channel == null -> channels.clear();
      case Request.Unlisten(String channel) -> channels.remove(channel);
      case Request.Notify _ -> {}
    }
  }

  public void unlistenAll() {
    channels.clear();
    leave();
  }

  private void leave() {
    hub.remove(this);
    wanted.clear();
    arrived = new Inbox();
  }

  @Override
  public long databaseId() {
    return databaseId;
  }

  @Override
  public void receive(List<Notification> notifications) {
    notifications.stream().filter(it -> wanted.contains(it.channel())).forEach(arrived::add);
    onArrival.run();
  }

  @Override
  public void missed() {
    arrived.lose("Its node fell too far behind the others.");
    onArrival.run();
  }

  /// Returns the error that must end the session because it has missed notifications, or null.
  public @Nullable SqlException loss() {
    String why = channels.isEmpty() ? null : arrived.loss();
    return why == null
        ? null
        : new SqlException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "terminating connection because it has missed notifications",
            why,
            "Connect and LISTEN again, and then read the present state from the tables.");
  }

  /// Sends the client the notifications that have arrived on its channels.
  public void deliver(ResultSink results) {
    for (Notification next = arrived.poll(); next != null; next = arrived.poll()) {
      if (channels.contains(next.channel())) {
        results.notification(next.processId(), next.channel(), next.payload());
      }
    }
    if (loss() != null) {
      // The error must wait for ReadyForQuery, or the client would take its commit as failed.
      onArrival.run();
    }
  }

  @Override
  public double usage() {
    return arrived.usage();
  }

  @Override
  public double queueUsage() {
    return hub.usage();
  }
}
