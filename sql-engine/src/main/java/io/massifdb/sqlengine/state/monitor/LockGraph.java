package io.massifdb.sqlengine.state.monitor;

import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.kvapi.port.KeyLock;
import io.massifdb.sqlengine.state.AdvisoryKeys;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.sqlengine.state.footprint.BlockerHint;
import io.massifdb.sqllocks.lock.LockRequest;
import io.massifdb.sqllocks.lock.PreparedHolders;
import io.massifdb.sqllocks.prepared.PreparedEntry;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.Activity.Party;
import io.massifdb.systemcatalog.state.LockTarget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Joins the reports of gateways and leaseholders into PostgreSQL's model of locks.
///
/// As in PostgreSQL, a session that waits for a row is shown as waiting for a transaction id: the
/// holder's, or that of the waiter ahead of it in the queue. A transaction that only reads has no
/// id.
final class LockGraph {
  static final String SHARE = "ShareLock";
  private static final String KEY_SHARE = "AccessShareLock";
  private static final String EXCLUSIVE = "ExclusiveLock";
  private static final long XID_MASK = 0xFFFF_FFFFL;

  private final List<SessionReport> sessions;
  private final List<KeyLock> locks;
  private final Map<TransactionId, SessionReport> owners = new TreeMap<>();
  private final Map<TransactionId, List<LockRequest>> prepared = new TreeMap<>();
  private final Map<TransactionId, Long> xids = new TreeMap<>();
  private final Set<Long> takenXids = new HashSet<>();
  private final Map<Integer, Blocked> blocked = new HashMap<>();
  private final List<Activity.SessionStatus> statuses;

  LockGraph(List<SessionReport> sessions, List<KeyLock> locks, List<PreparedEntry> listed) {
    this.sessions = sessions;
    this.locks = locks;
    for (SessionReport session : sessions) {
      TransactionId id = session.holding().transaction();
      if (id != null) {
        owners.put(id, session);
      }
    }
    for (PreparedEntry entry : listed) {
      TransactionId id = entry.token().id();
      if (!owners.containsKey(id)) {
        prepared.put(id, Each.map(entry.locks(), PreparedHolders::request));
        var _ = xid(id);
      }
    }
    owners.forEach((id, session) -> {
      if (session.holding().rows()) {
        var _ = xid(id);
      }
    });
    findBlocked();
    this.statuses = sessions.stream().map(this::status).toList();
  }

  /// The low half of `txid_current()`, or the next number if an older transaction has that.
  private long xid(TransactionId id) {
    return xids.computeIfAbsent(
        id,
        _ -> {
          long xid = xidOf(id);
          while (!takenXids.add(xid)) {
            xid = (xid + 1) & XID_MASK;
          }
          return xid;
        });
  }

  static long xidOf(TransactionId id) {
    return id.begin().value() & XID_MASK;
  }

  static String virtualId(SessionReport session) {
    SessionReport.Details details = session.details();
    return session.pid() + "/" + (details == null ? 0 : details.transactions());
  }

  private void findBlocked() {
    // The nodes reply at different times, so ignore the waits of a session that is idle by now.
    Map<Integer, KeyLock> queued = new HashMap<>();
    for (KeyLock lock : locks) {
      SessionReport owner = owners.get(lock.transaction());
      if (!lock.isHeld() && owner != null && isActive(owner)) {
        queued.merge(owner.pid(), lock, (a, b) -> b.sinceMillis() < a.sinceMillis() ? b : a);
      }
    }
    for (SessionReport session : sessions) {
      KeyLock queue = withEarlierTries(queued.get(session.pid()), session);
      Blocked found = queue == null ? QueueBlocking.of(session, sessions) : onKey(queue);
      if (found != null) {
        blocked.put(session.pid(), found);
      }
    }
  }

  private static boolean isActive(SessionReport session) {
    return session.activity().state().equals("active") || session.waiting().event() != null;
  }

  /// Merges in the gateway's record of a longer wait, since a range keeps a request queued for only
  /// a few seconds.
  private static @Nullable KeyLock withEarlierTries(
      @Nullable KeyLock queue, SessionReport session) {
    WaitAccount.LongWait earlier = session.waiting().row();
    if (earlier == null) {
      return queue;
    }
    Contention last = earlier.contention();
    if (queue != null) {
      return queue.key().equals(last.key())
          ? new KeyLock(
              queue.transaction(),
              queue.key(),
              queue.strength(),
              queue.blockers(),
              earlier.sinceMillis())
          : queue;
    }
    TransactionId holder = last.other();
    TransactionId own = session.holding().transaction();
    return holder == null || own == null
        ? null
        : new KeyLock(
            own,
            last.key(),
            last.shared() ? LockStrength.SHARED : LockStrength.EXCLUSIVE,
            List.of(holder),
            earlier.sinceMillis());
  }

  private Blocked onKey(KeyLock queue) {
    List<SessionReport> blockers = new ArrayList<>();
    for (TransactionId id : queue.blockers()) {
      SessionReport owner = owners.get(id);
      if (owner != null && blockers.stream().noneMatch(it -> it.pid() == owner.pid())) {
        blockers.add(owner);
      }
    }
    return new Blocked(
        AdvisoryKeys.target(queue.key()),
        mode(queue),
        queue.sinceMillis(),
        blockers,
        queue,
        new LockTarget.OnTransaction(xid(queue.blockers().getLast())),
        SHARE);
  }

  private static String mode(KeyLock lock) {
    return switch (lock.strength()) {
      case KEY_SHARED -> KEY_SHARE;
      case NONE, SPECULATIVE_SHARED, SPECULATIVE, SHARED -> SHARE;
      case NO_KEY_EXCLUSIVE, EXCLUSIVE -> EXCLUSIVE;
    };
  }

  // ---- what the views show

  List<Activity.SessionStatus> sessions() {
    return statuses;
  }

  List<Integer> blockersOf(int pid) {
    Blocked wait = blocked.get(pid);
    if (wait == null) {
      return List.of();
    }
    List<Integer> pids = new ArrayList<>(Each.map(wait.blockers(), SessionReport::pid));
    if (waitsForPrepared(pid, wait)) {
      pids.add(0); // as in PostgreSQL
    }
    return Collections.unmodifiableList(pids);
  }

  private boolean waitsForPrepared(int pid, Blocked wait) {
    KeyLock queue = wait.queue();
    if (queue != null) {
      return Each.any(queue.blockers(), prepared::containsKey);
    }
    return sessions.stream()
        .filter(it -> it.pid() == pid)
        .flatMap(it -> Stream.ofNullable(it.queued().locks().waiting()))
        .anyMatch(it ->
            it.forOlderUsers()
                ? it.others().contains(0)
                : Each.any(prepared.values(), held -> Each.any(held, it.request()::conflictsWith)));
  }

  private Activity.SessionStatus status(SessionReport session) {
    Blocked wait = blocked.get(session.pid());
    WaitEvent event = session.waiting().event();
    String type = null;
    String name = null;
    if (wait != null) {
      type = "Lock";
      name = wait.shownAs().type();
    } else if (event != null) {
      type = event.type();
      name = event.event();
    } else if (!isActive(session)) {
      type = "Client";
      name = "ClientRead";
    }
    SessionReport.Details details = session.details();
    TransactionId id = session.holding().transaction();
    return new Activity.SessionStatus(
        session.activity(),
        details == null ? null : details.changedMicros(),
        id == null ? null : xids.get(id),
        type,
        name,
        details == null ? null : details.encryption(),
        details == null || details.queryId() == 0 ? null : details.queryId());
  }

  List<Activity.LockStatus> locks() {
    List<Activity.LockStatus> all = new ArrayList<>();
    for (SessionReport session : sessions) {
      if (session.details() != null && session.activity().transactionStartedMicros() != null) {
        all.add(
            lock(
                new LockTarget.OnVirtualTransaction(virtualId(session)), EXCLUSIVE, session, null));
      }
      for (LockRequest each : session.queued().locks().held()) {
        if (QueueBlocking.isShown(each)) {
          all.add(lock(QueueBlocking.target(each.name()), each.mode().text(), session, null));
        }
      }
      Blocked wait = blocked.get(session.pid());
      if (wait != null) {
        all.add(lock(wait.shownAs(), wait.shownMode(), session, wait.sinceMillis() * 1000));
      }
    }
    xids.forEach((id, xid) -> all.add(heldBy(id, new LockTarget.OnTransaction(xid), EXCLUSIVE)));
    prepared.forEach((id, held) ->
        held.stream()
            .filter(QueueBlocking::isShown)
            .forEach(it -> all.add(heldBy(id, QueueBlocking.target(it.name()), it.mode().text()))));
    for (KeyLock lock : locks) {
      // A lock without an owner belongs to a job, or to a transaction that has just ended.
      boolean hasOwner =
          owners.containsKey(lock.transaction()) || prepared.containsKey(lock.transaction());
      LockTarget target = AdvisoryKeys.target(lock.key());
      boolean isShown = target instanceof LockTarget.OnRow row && row.tableId() != 0;
      if (lock.isHeld() && hasOwner && isShown) {
        all.add(heldBy(lock.transaction(), target, mode(lock)));
      }
    }
    return all.stream().distinct().toList();
  }

  private Activity.LockStatus heldBy(TransactionId id, LockTarget target, String mode) {
    return prepared.containsKey(id)
        ? new Activity.LockStatus(target, mode, null, "-1/" + xidOf(id), null)
        : lock(target, mode, owners.get(id), null);
  }

  private static Activity.LockStatus lock(
      LockTarget target, String mode, @Nullable SessionReport owner, @Nullable Long waitMicros) {
    return owner == null
        ? new Activity.LockStatus(target, mode, null, null, waitMicros)
        : new Activity.LockStatus(target, mode, owner.pid(), virtualId(owner), waitMicros);
  }

  /// @param search finds the statements that took the locks
  List<Activity.LockWait> lockWaits(
      Function<List<BlockerHint>, Map<BlockerHint, BlockerHint.Found>> search) {
    List<BlockerHint> hints = new ArrayList<>();
    for (SessionReport session : sessions) {
      Blocked wait = blocked.get(session.pid());
      if (wait != null) {
        hints.addAll(hints(wait));
      }
    }
    Map<BlockerHint, BlockerHint.Found> found = search.apply(hints);
    List<Activity.LockWait> waits = new ArrayList<>();
    for (SessionReport session : sessions) {
      Blocked wait = blocked.get(session.pid());
      if (wait == null) {
        continue;
      }
      Map<Integer, String> locking = new HashMap<>();
      hints(wait).stream()
          .flatMap(hint -> Stream.ofNullable(found.get(hint)))
          .forEach(one -> locking.put(one.party().pid(), one.party().statement()));
      if (wait.queue() == null) {
        wait.blockers()
            .forEach(it -> locking.put(it.pid(), QueueBlocking.lockingStatement(it, session)));
      }
      long since = wait.sinceMillis() * 1000;
      if (wait.blockers().isEmpty()) {
        waits.add(
            new Activity.LockWait(wait.target(), wait.mode(), since, party(session), null, null));
      }
      for (SessionReport blocker : wait.blockers()) {
        waits.add(
            new Activity.LockWait(
                wait.target(),
                wait.mode(),
                since,
                party(session),
                party(blocker),
                locking.get(blocker.pid())));
      }
    }
    return waits;
  }

  private static List<BlockerHint> hints(Blocked wait) {
    KeyLock queue = wait.queue();
    return queue == null
        ? List.of()
        : queue.blockers().stream()
            .<BlockerHint>map(id -> new BlockerHint.Row(id, queue.key(), BlockerHint.Act.LOCKS))
            .toList();
  }

  private static Party party(SessionReport session) {
    return new Party(session.pid(), session.activity().user(), session.activity().query());
  }
}
