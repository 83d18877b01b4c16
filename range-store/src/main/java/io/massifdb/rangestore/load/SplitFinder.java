package io.massifdb.rangestore.load;

import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Finds the key that divides the load of a hot range. It chooses a key from one window of sampled
/// batches and offers it only if the next window confirms it. So it offers none for a single hot
/// key, for sequential writes, or if many batches would cross the split point and become two-phase
/// commits. While the range is not hot, it samples only a few commits, which help to choose other
/// split points. Not thread-safe.
public final class SplitFinder {
  private static final long WINDOW_NANOS = Duration.ofSeconds(2).toNanos();
  private static final int SAMPLES_MIN = 64;
  private static final int SAMPLES_MAX = 128;
  private static final int CANDIDATES = 8;
  private static final int COMMITS_MAX = 32;

  /// Each side must get at least one in this many batches.
  private static final int SIDE_PART = 4;

  /// At most one in this many batches, and one in this many writes, may have keys on both sides.
  private static final int CROSSING_PART = 10;

  private record Sample(Key start, Key end, boolean writes) {}

  private final Deque<Sample> samples = new ArrayDeque<>(0);
  private final Deque<KeySpan> commits = new ArrayDeque<>(0);
  private final Function<Key, @Nullable Key> rowFrom;
  private boolean hot;
  private long sinceNanos;
  private @Nullable Key candidate;
  private @Nullable Key confirmed;

  /// @param rowFrom the first stored row at or after a key, since a scan may start inside a row
  public SplitFinder(Function<Key, @Nullable Key> rowFrom) {
    this.rowFrom = rowFrom;
  }

  public void sample(List<Request> batch, boolean writes) {
    CommitForm form = batch.getLast() instanceof Request.EndTransaction last ? last.form() : null;
    boolean isCommit = form instanceof CommitForm.OnePhase || form instanceof CommitForm.Stage;
    if (!hot && !isCommit) {
      return;
    }
    Key start = Key.MAX;
    Key end = Key.MIN;
    for (Request request : batch) {
      KeySpan span = request.span();
      start = span.start().compareTo(start) < 0 ? span.start() : start;
      end = span.end().compareTo(end) > 0 ? span.end() : end;
    }
    if (isCommit) {
      keep(commits, withOtherRanges(new KeySpan(start, end), form), COMMITS_MAX);
    }
    if (hot) {
      keep(samples, new Sample(start, end, writes), SAMPLES_MAX);
    }
  }

  private static KeySpan withOtherRanges(KeySpan here, @Nullable CommitForm form) {
    return form instanceof CommitForm.Stage stage
        ? stage.writes().stream().map(it -> KeySpan.of(it.key())).reduce(here, KeySpan::hull)
        : here;
  }

  private static <T> void keep(Deque<T> newest, T sample, int max) {
    if (newest.size() == max) {
      newest.removeFirst();
    }
    newest.addLast(sample);
  }

  public CommitSample commits() {
    return new CommitSample(List.copyOf(commits));
  }

  public @Nullable Key look(boolean isHot, long nowNanos) {
    if (isHot != hot) {
      hot = isHot;
      candidate = null;
      confirmed = null;
      nextWindow(nowNanos);
    } else if (samples.size() >= SAMPLES_MIN && nowNanos - sinceNanos >= WINDOW_NANOS) {
      confirmed = candidate != null && smallerSide(candidate) > 0 ? candidate : null;
      candidate = confirmed != null ? confirmed : best();
      nextWindow(nowNanos);
    }
    return confirmed;
  }

  private void nextWindow(long nowNanos) {
    samples.clear();
    sinceNanos = nowNanos;
  }

  private @Nullable Key best() {
    List<Key> starts = samples.stream().map(Sample::start).sorted().toList();
    Key best = null;
    int most = 0;
    for (int i = 1; i < CANDIDATES; i++) {
      Key key = starts.get(starts.size() * i / CANDIDATES);
      int side = smallerSide(key);
      if (side > most) {
        best = key;
        most = side;
      }
    }
    return best == null ? null : rowFrom.apply(best);
  }

  /// Returns how many samples the smaller side gets, or 0 if the key is unsuitable.
  private int smallerSide(Key key) {
    int left = 0;
    int right = 0;
    int writes = 0;
    int crossingWrites = 0;
    for (Sample sample : samples) {
      writes += sample.writes ? 1 : 0;
      if (sample.start.compareTo(key) >= 0) {
        right++;
      } else if (sample.end.compareTo(key) <= 0) {
        left++;
      } else if (sample.writes) {
        crossingWrites++;
      }
    }
    int side = Math.min(left, right);
    boolean divides =
        side * SIDE_PART >= samples.size()
            && (samples.size() - left - right) * CROSSING_PART <= samples.size()
            && crossingWrites * CROSSING_PART <= writes;
    return divides ? side : 0;
  }
}
