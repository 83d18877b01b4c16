package io.massifdb.sqlengine.transaction.usage;

import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlfrontend.fingerprint.NormalizedText;
import io.massifdb.systemcatalog.state.StatementCost;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The statements that this node has run, bounded in number and in the memory of their plans and
/// texts. Finding the entry of a known text allocates nothing. Thread-safe.
final class StatementRegistry {
  static final int ENTRIES_MAX = 5000;
  private static final int EVICTED_AT_ONCE = ENTRIES_MAX / 20;
  private static final long PLAN_BYTES_MAX = 16 << 20;

  /// A plan takes about fifty times the memory of its text.
  private static final int PLAN_BYTES_PER_CHARACTER = 50;

  private static final int PLAN_BYTES_MIN = 1024;

  /// A longer text is assumed to be a one-off bulk load, so neither it nor its plan is kept.
  private static final int TEXT_CHARACTERS_MAX = 32 << 10;

  static final long FULL_TEXT_CHARACTERS_MAX = 4 << 20;

  private static final long KNOWN_CHARACTERS_MAX = 1 << 20;
  private static final int KNOWN_CHARACTERS_MIN = 128;

  private final Map<StatementCost.Key, StatementEntry> entries = new ConcurrentHashMap<>();
  private final Map<String, Known> known = new ConcurrentHashMap<>();
  private final AtomicLong knownCharacters = new AtomicLong();
  private final AtomicLong planBytes = new AtomicLong();
  private final AtomicLong fullTextCharacters = new AtomicLong();
  private final AtomicLong evictions = new AtomicLong();
  private final ReentrantLock makingRoom = new ReentrantLock();

  /// A normalized text, and the entry of the user and database that last sent it.
  private static final class Known {
    final NormalizedText text;
    volatile @Nullable StatementEntry last;

    Known(NormalizedText text) {
      this.text = text;
    }
  }

  /// @param shape the text, or one that stands for all that differ from it only in constants
  StatementEntry entry(String shape, String sql, long userId, String user, long databaseId) {
    Known text = known(shape, sql);
    StatementEntry entry = text.last;
    if (entry == null
        || entry.isDropped()
        || entry.key.userId() != userId
        || entry.key.databaseId() != databaseId) {
      entry = entry(new StatementCost.Key(userId, databaseId, text.text.id()), user, text.text);
      text.last = entry;
    }
    return entry;
  }

  private Known known(String shape, String sql) {
    if (shape.length() > TEXT_CHARACTERS_MAX) {
      return new Known(NormalizedText.of(sql));
    }
    Known text = known.get(shape);
    if (text == null) {
      text = new Known(NormalizedText.of(sql));
      if (knownCharacters.addAndGet(KNOWN_CHARACTERS_MIN + shape.length()) > KNOWN_CHARACTERS_MAX) {
        knownCharacters.set(0);
        known.clear();
      }
      known.put(shape, text);
    }
    return text;
  }

  private StatementEntry entry(StatementCost.Key key, String user, NormalizedText text) {
    StatementEntry entry = entries.get(key);
    if (entry != null) {
      return entry;
    }
    if (entries.size() >= ENTRIES_MAX || fullTextCharacters.get() > FULL_TEXT_CHARACTERS_MAX) {
      makeRoom();
    }
    entry = entries.computeIfAbsent(key, _ -> new StatementEntry(key, user, text.text()));
    fullTextCharacters.addAndGet(entry.keepText(text.fullText()));
    return entry;
  }

  @SuppressWarnings("ReferenceEquality") // nearly always the same object from the plan cache
  void keep(StatementEntry entry, PhysicalPlan plan, int textCharacters) {
    if (plan == entry.plan()) {
      return;
    }
    long bytes = PLAN_BYTES_MIN + (long) PLAN_BYTES_PER_CHARACTER * textCharacters;
    long more = entry.keep(textCharacters > TEXT_CHARACTERS_MAX ? null : plan, bytes);
    if (more != 0 && planBytes.addAndGet(more) > PLAN_BYTES_MAX) {
      makeRoom();
    }
  }

  private void makeRoom() {
    if (!makingRoom.tryLock()) {
      return;
    }
    try {
      List<StatementEntry> ranked = cheapestFirst();
      if (ranked.size() >= ENTRIES_MAX) {
        evictions.incrementAndGet();
        ranked.subList(0, ranked.size() - ENTRIES_MAX + EVICTED_AT_ONCE).forEach(this::drop);
      }
      for (int i = 0; i < ranked.size() && planBytes.get() > PLAN_BYTES_MAX * 3 / 4; i++) {
        planBytes.addAndGet(ranked.get(i).keep(null, 0));
      }
      long textsKept = FULL_TEXT_CHARACTERS_MAX * 3 / 4;
      for (int i = 0; i < ranked.size() && fullTextCharacters.get() > textsKept; i++) {
        fullTextCharacters.addAndGet(ranked.get(i).keepText(null));
      }
    } finally {
      makingRoom.unlock();
    }
  }

  private List<StatementEntry> cheapestFirst() {
    record Ranked(StatementEntry entry, double worth) {}
    return entries.values().stream()
        .map(entry -> new Ranked(entry, entry.age()))
        .sorted(Comparator.comparingDouble(Ranked::worth))
        .map(Ranked::entry)
        .toList();
  }

  private void drop(StatementEntry entry) {
    entries.remove(entry.key, entry);
    planBytes.addAndGet(entry.drop());
    fullTextCharacters.addAndGet(entry.keepText(null));
  }

  void reset(StatementCost.Key which) {
    entries.values().stream().filter(entry -> which.covers(entry.key)).forEach(this::drop);
    if (which.isAll()) {
      evictions.set(0);
    }
  }

  List<StatementEntry> all() {
    return List.copyOf(entries.values());
  }

  long evictions() {
    return evictions.get();
  }
}
