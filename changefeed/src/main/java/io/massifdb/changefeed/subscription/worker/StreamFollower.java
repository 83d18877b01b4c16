package io.massifdb.changefeed.subscription.worker;

import static java.util.Objects.requireNonNull;

import io.massifdb.changefeed.subscription.apply.Applier;
import io.massifdb.changefeed.subscription.apply.ApplyException;
import io.massifdb.changefeed.subscription.apply.Change;
import io.massifdb.changefeed.subscription.apply.Message;
import io.massifdb.changefeed.subscription.source.Publisher;
import io.massifdb.changefeed.subscription.store.Origin;
import io.massifdb.changefeed.subscription.store.SubscribedTable;
import io.massifdb.changefeed.subscription.store.Subscription;
import io.massifdb.changefeed.subscription.store.SubscriptionStore;
import io.massifdb.cluster.job.Pauses;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.Backoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Applies the publisher's transactions, whole and in order.
///
/// Transactions that have already arrived form a group, which is one local transaction. The group's
/// end position commits with its rows, and is confirmed to the publisher only then. If a group
/// fails, the stream is read again with the transaction at fault in a group of its own. So all
/// before it are applied when the conflict is reported. A group that is rolled back by a deadlock
/// or a serialization failure is read again with each transaction in a group of its own.
final class StreamFollower implements Applier.Listener {
  private static final int BUFFER_CHANGES_MAX = 8192;
  private static final int BUFFER_BYTES_MAX = 4 << 20;
  private static final long GROUP_NANOS = 100_000_000;

  /// Confirming idle time takes a local transaction, and a busy publisher may offer it all the
  /// time.
  private static final long IDLE_CONFIRMATION_NANOS = 100_000_000;

  private static final Backoff IDLE =
      Backoff.exponential("subscription-poll", Duration.ofMillis(1), Duration.ofMillis(40));

  private final Attempt attempt;
  private final Clock clock;
  private final WorkerSession session;
  private final ReplicationStream stream;
  private final Applier applier;
  private final Suspects suspects;

  /// The position that the stream must have stored before every table counts as ready.
  private final long readyLsn;

  private final Map<Integer, Message.Relation> relations = new HashMap<>();
  private final List<Change> buffer = new ArrayList<>();
  private int bufferBytes;
  private Origin origin;
  private long skipLsn;

  /// Whether nothing has arrived since the last keepalive.
  private boolean quiet;

  /// The position of the last keepalive between groups.
  private long idleLsn;

  private long idleConfirmedNanos;

  /// The commit position of the transaction that is arriving; 0 between transactions.
  private long arrivingLsn;

  private @Nullable Group group;

  /// The transactions that are applied one by one: those with commit positions in this range.
  private record Suspects(long firstLsn, long lastLsn) {
    boolean include(long lsn) {
      return lsn >= firstLsn && lsn <= lastLsn;
    }
  }

  /// The publisher's transactions that the next local commit will cover.
  private static final class Group {
    final long firstLsn;
    final long beganNanos;
    long lastLsn;
    long endLsn;
    long endMicros;
    long changes;
    long bytes;
    long missingDeletes;
    long missingUpdates;
    boolean isOpenLocally;

    Group(long firstLsn, long beganNanos) {
      this.firstLsn = firstLsn;
      this.beganNanos = beganNanos;
    }
  }

  private StreamFollower(
      Attempt attempt,
      WorkerSession session,
      Publisher publisher,
      Origin origin,
      Suspects suspects) {
    Subscription subscription = attempt.subscription;
    List<SubscribedTable> tables = attempt.services.read(store -> store.tables(subscription.id()));
    this.attempt = attempt;
    this.clock = attempt.services.clock();
    this.session = session;
    this.origin = origin;
    this.suspects = suspects;
    this.skipLsn = subscription.skipLsn();
    this.readyLsn = tables.stream().mapToLong(SubscribedTable::lsn).max().orElse(0);
    this.applier =
        new Applier(
            session.writes(),
            subscription.databaseId(),
            tables,
            publisher.chooseTextSettings(),
            this);
    this.idleConfirmedNanos = clock.monotonicNanos() - IDLE_CONFIRMATION_NANOS;
    publisher.beginStream(
        requireNonNull(subscription.options().slot()),
        origin.lsn(),
        subscription.publications(),
        subscription.options().binary(),
        subscription.options().additions().localOnly(),
        clock);
    this.stream =
        new ReplicationStream(publisher.connection(), clock, attempt.monitor, origin.lsn());
  }

  /// Copies the tables that need it and follows the stream. It ends only by throwing.
  static void run(Attempt attempt) {
    attempt.monitor.copying(false);
    attempt.services.catalog().refresh();
    long id = attempt.subscription.id();
    for (Suspects suspects = new Suspects(0, 0); ; ) {
      try (WorkerSession session = attempt.openSession()) {
        attempt.monitor.runsAs(session.processId());
        TableCopies copies =
            new TableCopies(attempt, attempt.services.read(store -> store.tables(id)));
        Origin origin = identify(attempt, session);
        copies.run();
        try (Publisher publisher = attempt.connect(true)) {
          suspects = new StreamFollower(attempt, session, publisher, origin, suspects).follow();
        }
      }
    }
  }

  /// Returns the origin. Its position would skip arbitrary transactions of another cluster.
  private static Origin identify(Attempt attempt, WorkerSession session) {
    long id = attempt.subscription.id();
    Origin stored = attempt.services.read(store -> store.origin(id));
    Origin origin;
    try (Publisher publisher = attempt.connect(true)) {
      origin = new Origin(publisher.systemId(), stored.lsn());
    }
    if (stored.equals(Origin.NONE)) {
      session.serve(() -> {
        session.run("BEGIN");
        session.commit(store -> advance(attempt, store, stored, origin));
      });
    } else if (!stored.equals(origin)) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the publisher is not the cluster that the subscription has followed",
          "Its system identifier is %s, not %s.".formatted(origin.systemId(), stored.systemId()),
          "Correct the connection string, or create a new subscription.");
    }
    return origin;
  }

  private static void advance(Attempt attempt, SubscriptionStore store, Origin from, Origin to) {
    attempt.fence(store);
    if (!store.advance(attempt.subscription.id(), from, to)) {
      throw attempt.giveUp();
    }
  }

  /// Returns only if a group has failed and must be read again in parts.
  private Suspects follow() {
    try {
      for (int idle = 0; ; ) {
        attempt.check();
        session.check();
        ReplicationStream.Event event = stream.poll();
        idle = event instanceof ReplicationStream.Data ? 0 : Math.min(idle + 1, 30);
        switch (event) {
          case ReplicationStream.Data(Message message, int bytes) -> receive(message, bytes);
          case ReplicationStream.Keepalive(long lsn, long micros) -> passIdleTime(lsn, micros);
          case null -> {
            if (group != null && arrivingLsn == 0) {
              commit();
            } else {
              confirmIdleTime();
              Pauses.pause(clock, IDLE, idle);
            }
          }
        }
      }
    } catch (ApplyException e) {
      Group failed = requireNonNull(group);
      if (e.lsn() == failed.firstLsn) {
        throw e;
      }
      return e.lsn() == 0
          ? new Suspects(failed.firstLsn, failed.lastLsn)
          : new Suspects(e.lsn(), e.lsn());
    } catch (SqlException e) {
      // A group holds more locks than any of its transactions, and for longer. It would come back
      // just as large, so it could fail for ever where they would not.
      Group failed = group;
      if (failed == null || failed.firstLsn == failed.lastLsn || !isRollback(e.state())) {
        throw e;
      }
      return new Suspects(failed.firstLsn, failed.lastLsn);
    }
  }

  private static boolean isRollback(SqlState state) {
    return state.equals(SqlState.SERIALIZATION_FAILURE) || state.equals(SqlState.DEADLOCK_DETECTED);
  }

  private void receive(Message message, int bytes) {
    quiet = false;
    switch (message) {
      case Message.Begin(long lsn) -> begin(lsn);
      case Message.Commit(long endLsn, long micros) -> end(endLsn, micros);
      case Message.Relation relation -> describe(relation);
      case Message.Row row -> {
        if (isWanted()) {
          buffer.add(new Change(arrivingLsn, relation(row.relation()), row.before(), row.after()));
          // Each value takes some memory even if it is NULL.
          bufferBytes += bytes + 32 * relation(row.relation()).columns().size();
          requireNonNull(group).changes++;
          group.bytes += bytes;
          if (buffer.size() >= BUFFER_CHANGES_MAX || bufferBytes >= BUFFER_BYTES_MAX) {
            session.serve(this::flush);
          }
        }
      }
      case Message.Truncate(List<Integer> ids, boolean restarts) -> {
        if (isWanted()) {
          session.serve(() -> {
            flush();
            applier.truncate(Each.map(ids, this::relation), restarts, arrivingLsn, session::run);
          });
        }
      }
      case Message.Remark _ -> {}
    }
  }

  private boolean isWanted() {
    if (arrivingLsn == 0) {
      throw Message.malformed();
    }
    return arrivingLsn != skipLsn && arrivingLsn >= origin.lsn();
  }

  private Message.Relation relation(int id) {
    Message.Relation relation = relations.get(id);
    if (relation == null) {
      throw Message.malformed();
    }
    return relation;
  }

  private void describe(Message.Relation relation) {
    Message.Relation old = relations.get(relation.id());
    if (!relation.equals(old)) {
      if (old != null && !buffer.isEmpty()) {
        session.serve(this::flush);
      }
      relations.put(relation.id(), relation);
    }
  }

  private void begin(long lsn) {
    if (arrivingLsn != 0 || lsn == 0) {
      throw Message.malformed();
    }
    if (group != null && suspects.include(lsn)) {
      commit();
    }
    if (group == null) {
      group = new Group(lsn, clock.monotonicNanos());
    }
    group.lastLsn = lsn;
    arrivingLsn = lsn;
  }

  private void end(long endLsn, long micros) {
    Group open = group;
    if (open == null || arrivingLsn == 0) {
      throw Message.malformed();
    }
    open.endLsn = Math.max(endLsn, origin.lsn());
    open.endMicros = micros;
    arrivingLsn = 0;
    if (suspects.include(open.lastLsn) || clock.monotonicNanos() - open.beganNanos >= GROUP_NANOS) {
      commit();
    }
  }

  /// Notes a position before which the publisher has nothing more to send.
  private void passIdleTime(long lsn, long micros) {
    if (arrivingLsn != 0) {
      return;
    }
    if (group == null && origin.lsn() < readyLsn && lsn >= readyLsn) {
      group = new Group(0, clock.monotonicNanos());
    }
    if (group == null) {
      idleLsn = lsn;
      confirmIdleTime();
      // A publisher also sends keepalives in the middle of its backlog, with the present time.
      if (quiet) {
        attempt.monitor.reached(lsn, micros);
      }
    } else {
      group.endLsn = Math.max(group.endLsn, lsn);
    }
    quiet = true;
  }

  /// The position need not be stored, since the slot keeps it. But it tells others that the
  /// subscription has caught up, which is false once a refresh has added a table.
  private void confirmIdleTime() {
    if (group != null
        || stream.hasConfirmed(idleLsn)
        || clock.monotonicNanos() - idleConfirmedNanos < IDLE_CONFIRMATION_NANOS) {
      return;
    }
    session.serve(() -> {
      session.run("BEGIN");
      session.commit(attempt::fence);
    });
    stream.confirm(idleLsn);
    idleConfirmedNanos = clock.monotonicNanos();
  }

  private void flush() {
    Group open = requireNonNull(group);
    if (!open.isOpenLocally) {
      session.run("BEGIN");
      // One statement of the publisher arrives as many, between which a deferrable key may not
      // hold.
      session.run("SET CONSTRAINTS ALL DEFERRED");
      open.isOpenLocally = true;
      // A worker outlives its revision by a moment. It could not commit, but it would use up values
      // of sequences.
      session.read(attempt::requireCurrent);
    }

    if (!buffer.isEmpty()) {
      applier.apply(buffer);
      buffer.clear();
      bufferBytes = 0;
    }
  }

  private void commit() {
    Group done = requireNonNull(group);
    Origin next = new Origin(origin.systemId(), done.endLsn);
    // As in PostgreSQL, a position to skip that has passed is forgotten even if none matched.
    boolean passesSkip = skipLsn != 0 && done.lastLsn >= skipLsn;
    session.serve(() -> {
      flush();
      try {
        session.commit(store -> {
          advance(attempt, store, origin, next);
          if (passesSkip) {
            store.update(attempt.subscription.id(), it -> it.edited(draft -> draft.skipLsn = 0));
          }
        });
      } catch (SqlException e) {
        // A deferred check does not tell which transaction has failed it.
        long lsn = done.firstLsn == done.lastLsn ? done.firstLsn : 0;
        throw e.state().code().startsWith("23") ? new ApplyException(e, lsn, "COMMIT") : e;
      }
    });
    origin = next;
    skipLsn = passesSkip ? 0 : skipLsn;
    group = null;
    attempt.monitor.wrote(done.changes, done.bytes, done.missingDeletes);
    attempt.monitor.leftOutUpdates(done.missingUpdates);
    attempt.monitor.reached(done.endLsn, done.endMicros);
    stream.confirm(done.endLsn);
  }

  @Override
  public void tend() {
    stream.tend();
  }

  @Override
  public void deleteFoundNoRow() {
    requireNonNull(group).missingDeletes++;
  }

  @Override
  public void updateFoundNoRow() {
    requireNonNull(group).missingUpdates++;
  }
}
