package io.massifdb.sqlengine.state.activity;

import io.massifdb.kvapi.NodeId;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// The open sessions of a node, by process id. A process id encodes its node, so it is unique in
/// the cluster. Thread-safe.
public final class LocalBackends {
  private static final int COUNTER_BITS = 20;
  private static final int COUNTER_MASK = (1 << COUNTER_BITS) - 1;
  private static final int NODE_MASK = (1 << (31 - COUNTER_BITS)) - 1;

  private final int prefix;
  private final AtomicInteger last = new AtomicInteger();
  private final Map<Integer, Entry> entries = new ConcurrentHashMap<>();
  private final Set<Long> temporarySchemas = ConcurrentHashMap.newKeySet();
  private final ForcedConflicts forcedConflicts = new ForcedConflicts();

  private record Entry(Backend backend, CompletableFuture<Void> ended) {}

  public LocalBackends(NodeId self) {
    this.prefix = (self.value() & NODE_MASK) << COUNTER_BITS;
  }

  public static boolean belongsToNode(NodeId node, int processId) {
    return processId >= 0 && processId >> COUNTER_BITS == (node.value() & NODE_MASK);
  }

  public ForcedConflicts forcedConflicts() {
    return forcedConflicts;
  }

  /// The numbers of the sessions' temporary schemas. A session adds its own before it creates the
  /// schema, and removes it when it ends.
  public Set<Long> temporarySchemas() {
    return temporarySchemas;
  }

  /// An id that no open session has.
  public int newProcessId() {
    int id;
    do {
      id = prefix | (last.incrementAndGet() & COUNTER_MASK);
    } while (entries.containsKey(id));
    return id;
  }

  public void add(Backend backend) {
    entries.put(backend.processId(), new Entry(backend, new CompletableFuture<>()));
  }

  public void remove(int processId) {
    Entry entry = entries.remove(processId);
    if (entry != null) {
      entry.ended.complete(null);
    }
  }

  public List<SessionReport> reports() {
    return entries.values().stream()
        .map(entry -> entry.backend.report())
        .sorted(Comparator.comparingInt(SessionReport::pid))
        .toList();
  }

  public List<SessionActivity> activities() {
    return entries.values().stream()
        .map(entry -> entry.backend.activity())
        .sorted(Comparator.comparingInt(SessionActivity::processId))
        .toList();
  }

  /// Cancels the running statement of a session.
  ///
  /// @param secretKey the key that the client presented; null if the permission is already checked
  /// @return whether there is such a session
  public boolean cancel(int processId, @Nullable Integer secretKey) {
    Entry entry = entries.get(processId);
    if (entry == null || (secretKey != null && entry.backend.secretKey() != secretKey)) {
      return false;
    }
    entry.backend.cancel();
    return true;
  }

  /// Terminates a session. Returns a future that completes once it has ended, or null if there is
  /// no such session.
  public @Nullable CompletableFuture<Void> terminate(int processId) {
    Entry entry = entries.get(processId);
    if (entry == null) {
      return null;
    }
    entry.backend.terminate();
    return entry.ended;
  }
}
