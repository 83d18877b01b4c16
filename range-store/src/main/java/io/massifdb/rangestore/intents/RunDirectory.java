package io.massifdb.rangestore.intents;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.TransactionId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The exact spans of a replica's [IntentRun]s, which are disjoint, in key order. Immutable, so
/// lookups take no lock.
public final class RunDirectory {
  static final RunDirectory EMPTY = new RunDirectory(List.of());

  private final List<Entry> entries;

  /// One run. The directory gets a new entry whenever the run is rewritten.
  ///
  /// @param span from the first key to just after the last
  /// @param isErasure whether it is an [ErasureIntent]
  public record Entry(KeySpan span, TransactionId owner, int size, boolean isErasure) {
    /// An erasure is resolved as a whole, which takes about as long as one in so many of its
    /// intents.
    private static final int ERASED_PER_INTENT = 8;

    /// Returns for how many intents its resolution counts in a page.
    public int weight() {
      return isErasure ? Math.ceilDiv(size, ERASED_PER_INTENT) : size;
    }
  }

  private RunDirectory(List<Entry> entries) {
    this.entries = entries;
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  public int size() {
    return entries.size();
  }

  /// Returns the run whose span holds the key. The key need not be one of the run's.
  public @Nullable Entry around(Key key) {
    int index = firstEndingAfter(entries, key);
    return index < entries.size() && entries.get(index).span.start().compareTo(key) <= 0
        ? entries.get(index)
        : null;
  }

  public List<Entry> overlapping(KeySpan span) {
    if (entries.isEmpty()) {
      return List.of();
    }
    int to = firstEndingAfter(entries, span.end());
    if (to < entries.size() && entries.get(to).span.start().compareTo(span.end()) < 0) {
      to++;
    }
    return Collections.unmodifiableList(
        entries.subList(firstEndingAfter(entries, span.start()), to));
  }

  /// Returns the directory of the runs that lie wholly in the span.
  RunDirectory within(KeySpan span) {
    return new RunDirectory(
        overlapping(span).stream().filter(entry -> span.contains(entry.span)).toList());
  }

  Builder toBuilder() {
    return new Builder(new ArrayList<>(entries));
  }

  private static int firstEndingAfter(List<Entry> entries, Key key) {
    int low = 0;
    int high = entries.size();
    // A large write mostly asks about keys after all its runs.
    if (high == 0 || entries.get(high - 1).span.end().compareTo(key) <= 0) {
      return high;
    }
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (entries.get(middle).span.end().compareTo(key) <= 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /// Makes the next directory. Used once.
  static final class Builder {
    private final List<Entry> entries;

    private Builder(List<Entry> entries) {
      this.entries = entries;
    }

    /// Adds a run, or replaces the one with the same first key.
    void put(Entry entry) {
      var _ = remove(entry.span.start());
      entries.add(firstEndingAfter(entries, entry.span.start()), entry);
    }

    /// Removes and returns the run that starts at the key, if there is one.
    @Nullable Entry remove(Key first) {
      int index = firstEndingAfter(entries, first);
      return index < entries.size() && entries.get(index).span.start().equals(first)
          ? entries.remove(index)
          : null;
    }

    RunDirectory build() {
      return new RunDirectory(entries);
    }
  }
}
