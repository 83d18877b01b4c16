package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.url.HostAddress;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Connects to the first host that answers. The hosts are tried in order; the next one starts when
/// the one before it failed, or has not answered for a moment, so that a silent host costs that
/// moment and not the connect timeout. Connections that come too late are closed.
final class StaggeredConnect {
  private final List<HostAddress> order;
  private final long staggerMillis;
  private final Attempt attempt;
  private final BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
  private final AtomicReference<@Nullable Answer> winner = new AtomicReference<>();

  /// `staggerMillis` 0: strictly one after the other.
  StaggeredConnect(List<HostAddress> order, long staggerMillis, Attempt attempt) {
    this.order = order;
    this.staggerMillis = staggerMillis;
    this.attempt = attempt;
  }

  interface Attempt {
    Cluster.Physical connect(HostAddress host) throws SQLException;
  }

  private record Answer(
      HostAddress host, Cluster.@Nullable Physical physical, @Nullable SQLException failure) {}

  /// The hosts that failed, in the order of their failure.
  final List<HostAddress> failedHosts = new ArrayList<>();

  final List<SQLException> failures = new ArrayList<>();

  /// Null when no host accepts; [#failures] tells why then.
  ///
  /// @param patienceMillis how long to wait once all hosts have been started; 0 for no limit
  Cluster.@Nullable Physical connect(long patienceMillis) throws SQLException {
    boolean alone = patienceMillis == 0 && (order.size() == 1 || staggerMillis == 0);
    int started = 0;
    while (failures.size() < order.size()) {
      boolean mayStart = started < order.size() && (!alone || started == failures.size());
      if (mayStart) {
        HostAddress host = order.get(started++);
        if (alone) {
          answers.add(ask(host));
        } else {
          startAsking(host);
        }
      }
      boolean another = started < order.size();
      Answer answer = await(another ? staggerMillis : patienceMillis);
      if (answer == null && !another) {
        giveUp(order.get(started - 1), patienceMillis);
      }
      if (answer != null && answer.physical() != null) {
        return answer.physical();
      }
      if (answer != null && answer.failure() != null) {
        failed(answer.host(), answer.failure());
      }
    }
    return null;
  }

  private void failed(HostAddress host, SQLException failure) throws SQLException {
    failedHosts.add(host);
    failures.add(failure);
    if (!SqlStates.meansTryNextHost(failure)) {
      winner.compareAndSet(null, new Answer(host, null, failure)); // Others come too late.
      throw failure;
    }
  }

  /// Throws, unless a host has won at this very moment and its answer is on the way.
  private void giveUp(HostAddress host, long millis) throws SQLException {
    if (winner.compareAndSet(null, new Answer(host, null, null))) {
      throw new SQLException(
          host + " has not answered within " + millis + " ms", SqlStates.CANNOT_CONNECT);
    }
  }

  /// @param millis 0 for no limit
  private @Nullable Answer await(long millis) throws SQLException {
    try {
      return millis > 0 ? answers.poll(millis, TimeUnit.MILLISECONDS) : answers.take();
    } catch (InterruptedException e) {
      winner.compareAndSet(null, new Answer(order.get(0), null, null));
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted while connecting", SqlStates.CANNOT_CONNECT, e);
    }
  }

  private void startAsking(HostAddress host) {
    Thread thread = new Thread(() -> answers.add(ask(host)), "massif-connect-" + host);
    thread.setDaemon(true);
    thread.start();
  }

  private Answer ask(HostAddress host) {
    try {
      Cluster.Physical physical = attempt.connect(host);
      Answer answer = new Answer(host, physical, null);
      if (winner.compareAndSet(null, answer)) {
        return answer;
      }
      physical.connection().close();
      return new Answer(host, null, null);
    } catch (SQLException e) {
      return new Answer(host, null, e);
    } catch (RuntimeException e) {
      return new Answer(host, null, new SQLException(e.getMessage(), SqlStates.CANNOT_CONNECT, e));
    }
  }
}
