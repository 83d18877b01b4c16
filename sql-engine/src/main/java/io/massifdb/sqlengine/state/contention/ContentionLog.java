package io.massifdb.sqlengine.state.contention;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.sqlengine.state.footprint.BlockerHint;
import io.massifdb.sqlengine.state.footprint.RecentTransactions;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import io.massifdb.systemcatalog.state.Activity;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The recent incidents of this node's sessions. Waits, retries and failures have separate limits,
/// so that a flood of one kind does not evict the others. The blocking statements are looked up in
/// the background, in batches, before their gateways forget them. Thread-safe.
public final class ContentionLog {
  private static final String TOPIC = "incidents";
  private static final int KEPT = 256;
  private static final Duration SEARCH_DELAY = Duration.ofSeconds(1);

  private final NodeQuestions questions;
  private final Clock clock;
  private final Scheduler scheduler;
  private final RecentTransactions recent;
  private final StatementSearch search;
  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<Entry> waits = new ArrayDeque<>();
  private final Deque<Entry> retries = new ArrayDeque<>();
  private final Deque<Entry> failures = new ArrayDeque<>();
  private boolean searchIsDue;

  private static final class Entry {
    volatile Incident incident;

    Entry(Incident incident) {
      this.incident = incident;
    }
  }

  public ContentionLog(NodeQuestions questions, Clock clock, Scheduler scheduler) {
    this.questions = questions;
    this.clock = clock;
    this.scheduler = scheduler;
    this.recent = new RecentTransactions(clock);
    this.search = new StatementSearch(questions, recent);
    questions.answer(
        TOPIC,
        _ -> ContentionCodec.encodeIncidents(entries().stream().map(it -> it.incident).toList()));
  }

  public RecentTransactions recent() {
    return recent;
  }

  public StatementSearch search() {
    return search;
  }

  public void add(Incident incident) {
    Deque<Entry> conflicts = incident.retried() ? retries : failures;
    Deque<Entry> kept = incident.kind() == Incident.Kind.LOCK_WAIT ? waits : conflicts;
    boolean startsSearch;
    lock.lock();
    try {
      kept.addLast(new Entry(incident));
      if (kept.size() > KEPT) {
        kept.removeFirst();
      }
      startsSearch = incident.hint() != null && !searchIsDue;
      searchIsDue |= startsSearch;
    } finally {
      lock.unlock();
    }
    if (startsSearch) {
      scheduler.spawn("contention", this::searchSoon);
    }
  }

  private void searchSoon() {
    try {
      clock.sleep(SEARCH_DELAY);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return; // the node is stopping
    }
    List<Entry> all;
    lock.lock();
    try {
      searchIsDue = false;
      all = entries();
    } finally {
      lock.unlock();
    }
    Map<BlockerHint, BlockerHint.Found> found =
        resolveHints(all.stream().map(it -> it.incident).toList());
    all.forEach(entry -> entry.incident = entry.incident.with(found));
  }

  private Map<BlockerHint, BlockerHint.Found> resolveHints(List<Incident> incidents) {
    List<BlockerHint> hints = new ArrayList<>();
    for (Incident incident : incidents) {
      BlockerHint hint = incident.hint();
      if (hint != null) {
        hints.add(hint);
      }
    }
    return search.find(hints);
  }

  private List<Entry> entries() {
    lock.lock();
    try {
      return Stream.of(waits, retries, failures).flatMap(Deque::stream).toList();
    } finally {
      lock.unlock();
    }
  }

  /// Collects the incidents of all nodes, oldest first.
  ///
  /// @param gaps receives a description of the nodes that are missing, or null
  public List<Activity.ContentionEvent> gather(Consumer<@Nullable String> gaps) {
    NodeQuestions.Answers answers = questions.ask(TOPIC, new byte[0]);
    gaps.accept(answers.gaps());
    Map<NodeId, List<Incident>> byNode = new TreeMap<>();
    answers
        .byNode()
        .forEach((node, answer) -> byNode.put(node, ContentionCodec.decodeIncidents(answer)));
    Map<BlockerHint, BlockerHint.Found> found =
        resolveHints(byNode.values().stream().flatMap(List::stream).toList());
    List<Activity.ContentionEvent> events = new ArrayList<>();
    byNode.forEach(
        (node, incidents) -> incidents.forEach(it -> events.add(event(node, it.with(found)))));
    events.sort(Comparator.comparingLong(Activity.ContentionEvent::atMicros));
    return events;
  }

  private static Activity.ContentionEvent event(NodeId node, Incident incident) {
    return new Activity.ContentionEvent(
        incident.atMillis() * 1000,
        incident.kind().text(),
        incident.retried(),
        incident.waitNanos(),
        node.value(),
        incident.target(),
        incident.party(),
        incident.other());
  }
}
