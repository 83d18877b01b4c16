package io.massifdb.sqlengine.transaction;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.SentOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// The values that a transaction has taken from outside its snapshot, such as times, random numbers
/// and the values of sequences, so that a repeat gets the same ones (R19).
///
/// A value is *sealed* once output has left for the client after it was drawn. A repeat reuses the
/// sealed values, and draws the others anew. Confined to the session's thread.
public final class DrawnValues {
  /// Together they take 8 MiB.
  private static final int VALUES_MAX = 1 << 20;

  /// How many values a source or a lasting call counts as.
  private static final int ENTRY_VALUES = 16;

  private final ResultSink results;
  private final SentOutput sent;
  private final Map<Object, Source> sources = new LinkedHashMap<>();

  /// The results of [#once], and in [#calls] what was called.
  private final Source callResults = new Source();

  private final List<Object> calls = new ArrayList<>();
  private long sealedAtSend;
  private int count;
  private boolean isReusing;
  private int statement;

  /// The sources that need no further key. Each has its own order, so that a statement that draws
  /// more of one kind in a repeat leaves the others as they were.
  public enum Kind {
    TRANSACTION_TIME,
    STATEMENT_TIME,
    CLOCK,
    ASCENDING_CLOCK,
    RANDOM,
    SEEDED_RANDOM,
    ROW_STAMP,
    ROW_ID,
    LARGE_OBJECT_ID
  }

  private static final class Source {
    long[] values = new long[2];
    int size;
    int sealed;

    /// The values before this position have been handed out in the present attempt.
    int next;

    void add(long value) {
      if (size == values.length) {
        values = Arrays.copyOf(values, 2 * size);
      }
      values[size++] = value;
      next = size;
    }

    /// Returns to a position, and drops the values after it that are not sealed.
    void returnTo(int position) {
      size = Math.min(size, Math.max(position, sealed));
      next = Math.min(position, size);
    }

    void sealUsed() {
      size = next;
      sealed = next;
    }
  }

  DrawnValues(ResultSink results) {
    this.results = results;
    this.sent = results.sent();
  }

  // ---- drawing

  /// Returns the source's next value.
  ///
  /// @param source a [Kind], or another key that is equal in a repeat
  public long draw(Object source, LongSupplier fresh) {
    if (!isKept()) {
      return fresh.getAsLong();
    }
    Source kept = source(source);
    return kept.next < kept.size ? kept.values[kept.next++] : keep(kept, fresh.getAsLong());
  }

  /// Returns the first time that was offered for the place. That suits a time which is asked for
  /// more or less often, depending on what is cached.
  public long timeAt(Kind source, int place, long offeredMicros) {
    if (!isKept()) {
      return offeredMicros;
    }
    Source kept = source(source);
    while (kept.size <= place) {
      var _ = keep(kept, 0);
    }
    kept.next = Math.max(kept.next, place + 1);
    if (kept.values[place] == 0) {
      kept.values[place] = offeredMicros;
    }
    return kept.values[place];
  }

  /// Makes a call whose effect no rollback undoes. A repeat gets its result without making it
  /// again, and fails unless it comes to the same calls in the same order.
  public long once(Object call, LongSupplier effect) {
    if (hasMadeCall()) {
      if (!calls.get(callResults.next).equals(call)) {
        sent.stop();
        throw diverged();
      }
      return callResults.values[callResults.next++];
    }
    requireCaughtUp();
    long result = effect.getAsLong();
    if (isKept()) {
      calls.add(call);
      callResults.add(result);
      count += ENTRY_VALUES;
    } else {
      sent.stop();
    }
    return result;
  }

  /// Whether an earlier attempt has made a lasting call that this one has not come to.
  private boolean hasMadeCall() {
    return isReusing && callResults.next < callResults.size;
  }

  private Source source(Object key) {
    Source known = sources.get(key);
    if (known == null) {
      known = new Source();
      sources.put(key, known);
      count += ENTRY_VALUES;
    }
    return known;
  }

  private long keep(Source source, long value) {
    source.add(value);
    count++;
    return value;
  }

  /// Seals what was drawn before the last send, and returns whether further values are kept.
  private boolean isKept() {
    if (sent.isComplete() && sealedAtSend != sent.sends()) {
      sealUsed();
    }
    return sent.isComplete() && count < VALUES_MAX;
  }

  private void sealUsed() {
    sealedAtSend = sent.sends();
    sources.values().forEach(Source::sealUsed);
    callResults.sealUsed();
    if (count >= VALUES_MAX) {
      sent.stop(); // the client may have seen a value that was not kept
    }
  }

  /// Returns an action that takes back the values drawn from now on, for a statement that runs
  /// again within its attempt.
  public Runnable restorer() {
    int[] positions = new int[isKept() ? sources.size() : 0];
    int index = 0;
    for (Source source : positions.length == 0 ? List.<Source>of() : sources.values()) {
      positions[index++] = source.next;
    }
    return () -> {
      int i = 0;
      for (Source source : isKept() ? sources.values() : List.<Source>of()) {
        source.returnTo(i < positions.length ? positions[i] : 0);
        i++;
      }
    };
  }

  /// Returns a test of whether values that are drawn from now on may have been sealed.
  public BooleanSupplier watchSeals() {
    long sends = sent.sends();
    return () -> sent.isComplete() && sent.sends() != sends;
  }

  // ---- statements

  public void statementBegins() {
    statement = statement == Integer.MAX_VALUE ? statement : statement + 1;
  }

  /// Returns the number of the client's running statement, which is the same in a repeat.
  public int statement() {
    return statement;
  }

  // ---- repeats

  /// Forgets all, because a transaction begins.
  public void clear() {
    if (count > 0) {
      sources.clear();
      calls.clear();
      callResults.sealed = 0;
      callResults.returnTo(0);
    }
    count = 0;
    sealedAtSend = sent.sends();
    isReusing = false;
    statement = 0;
  }

  /// Whether a repeat can do without making a lasting call for a second time. It cannot if the
  /// client has not seen the call's statement, because that may then take another course.
  public boolean allowRepeat() {
    var _ = isKept();
    return sent.isComplete() && callResults.size == callResults.sealed;
  }

  /// Hands out the sealed values again.
  public void rewind() {
    count = ENTRY_VALUES * (sources.size() + calls.size());
    for (Source source : sources.values()) {
      source.returnTo(0);
      count += source.size;
    }
    callResults.returnTo(0);
    isReusing = true;
    statement = 0;
  }

  /// Ends the reuse, so that later statements get fresh values. Returns false if the repeat has
  /// left out a lasting call, whose effect would then belong to no transaction.
  public boolean endReuse() {
    if (hasMadeCall()) {
      return false;
    }
    isReusing = false;
    sealUsed();
    return true;
  }

  /// Whether the running statement is one that the client has already seen the result of.
  public boolean isSeenStatement() {
    return sent.isWithheld();
  }

  /// Throws in a repeat whose results so far are not those that the client has seen.
  public void requireCaughtUp() {
    if (!results.catchUp()) {
      throw diverged();
    }
  }

  /// Rules out a repeat, because something is about to happen that can be neither undone nor
  /// skipped.
  public void preventRepeat() {
    requireCaughtUp();
    sent.stop();
  }

  /// The connection reports the original conflict in place of this error.
  private static SqlException diverged() {
    return new SqlException(
        SqlState.SERIALIZATION_FAILURE, "the repeat of the transaction has taken another course");
  }
}
