package io.massifdb.cluster.meta;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.MetaCounter;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.seam.RandomSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Unversioned entries of the system area: read, list, compare-and-set. Failures are SQL errors.
public final class MetaEntries {
  private static final Duration BUDGET = Duration.ofSeconds(10);
  private static final int PAGE = 2_000;

  private final KvSender sender;

  public MetaEntries(KvSender sender) {
    this.sender = sender;
  }

  public byte @Nullable [] get(Key key) {
    Answer answer = sender.send(new Request.MetaGet(key), BUDGET);
    if (answer instanceof Answer.Value(byte[] value, _)) {
      return value;
    }
    throw unavailable(answer);
  }

  /// Reads a secret of 32 random bytes. The first node that needs it makes it.
  public byte[] secret(Key key, RandomSource random) {
    byte[] stored = get(key);
    while (stored == null) {
      byte[] fresh = new byte[32];
      random.nextBytes(fresh);
      stored = compareAndSet(key, null, fresh) ? fresh : get(key);
    }
    return stored;
  }

  public List<KeyValue> scan(Key prefix) {
    return scan(KeySpan.prefix(prefix));
  }

  public List<KeyValue> scan(KeySpan span) {
    Answer answer = sender.send(new Request.MetaScan(span, false, 100_000), BUDGET);
    if (answer instanceof Answer.Pairs(var pairs, _)) {
      return pairs;
    }
    throw unavailable(answer);
  }

  /// Returns whether the entry changed from `expected` to `value`. An ambiguous outcome is resolved
  /// by reading the entry back, so values must be distinguishable (counters, timestamps).
  public boolean compareAndSet(Key key, byte @Nullable [] expected, byte[] value) {
    return switch (sender.send(new Request.MetaPut(key, value, expected), BUDGET)) {
      case Answer.Done _ -> true;
      case Answer.MetaConflict(byte[] present) ->
          present != null && java.util.Arrays.equals(present, value);
      case Answer.Unknown _ -> java.util.Arrays.equals(get(key), value);
      case Answer other -> throw unavailable(other);
    };
  }

  /// Like [#compareAndSet], but reports an ambiguous outcome as failure.
  public boolean compareAndSetOnce(Key key, byte @Nullable [] expected, byte[] value) {
    return switch (sender.send(new Request.MetaPut(key, value, expected), BUDGET)) {
      case Answer.Done _ -> true;
      case Answer.MetaConflict _, Answer.Unknown _ -> false;
      case Answer other -> throw unavailable(other);
    };
  }

  /// @param found the previous value; null if there was none or the outcome is unknown
  public record Outcome(boolean applied, byte @Nullable [] found) {}

  /// As [#compareAndSetOnce], for an entry that begins with a counter.
  public Outcome update(
      Key key, byte @Nullable [] expected, byte[] value, @Nullable MetaCounter counter) {
    return switch (sender.send(new Request.MetaPut(key, value, expected, counter), BUDGET)) {
      case Answer.Done _ -> new Outcome(true, expected);
      case Answer.Value(byte[] previous, _) -> new Outcome(true, previous);
      case Answer.MetaConflict(byte[] present) -> new Outcome(false, present);
      case Answer.Unknown _ -> new Outcome(false, null);
      case Answer other -> throw unavailable(other);
    };
  }

  /// True when the entry is gone and was `expected` before, as far as is known.
  public boolean compareAndRemove(Key key, byte[] expected) {
    return switch (sender.send(new Request.MetaPut(key, null, expected), BUDGET)) {
      case Answer.Done _ -> true;
      case Answer.MetaConflict(byte[] present) -> present == null;
      case Answer.Unknown _ -> get(key) == null;
      case Answer other -> throw unavailable(other);
    };
  }

  /// Sets the entry unconditionally.
  public void put(Key key, byte[] value) {
    while (!compareAndSet(key, get(key), value)) {
      // A concurrent writer changed it; retry.
    }
  }

  private static SqlException unavailable(Answer answer) {
    return new SqlException(
        SqlState.CANNOT_CONNECT_NOW, "the system range cannot be reached: " + answer);
  }

  /// Reads a span of any size in pages, which do not form a consistent snapshot.
  public void forEach(KeySpan span, Consumer<KeyValue> action) {
    for (KeySpan rest = span; ; ) {
      Answer answer = sender.send(new Request.MetaScan(rest, false, PAGE), BUDGET);
      if (!(answer instanceof Answer.Pairs page)) {
        throw unavailable(answer);
      }
      page.pairs().forEach(action);
      if (page.resume() == null && page.pairs().size() < PAGE) {
        return;
      }
      rest = new KeySpan(KeySpan.of(page.pairs().getLast().key()).end(), span.end());
    }
  }
}
