package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.KeySpan;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The spans that an apply worker is going to write or delete although no replica shows them, such
/// as the right side of a split before its replica is open. The store admits no snapshot into them,
/// because the worker may be slower than that snapshot and would overwrite it. Thread-safe.
public final class ReservedSpans {
  private final RaftLoop loop;
  private final List<KeySpan> spans = new CopyOnWriteArrayList<>();

  ReservedSpans(RaftLoop loop) {
    this.loop = loop;
  }

  /// Must be called before a replica stops showing the span.
  public void reserve(KeySpan span) {
    spans.add(span);
  }

  /// Takes effect on the loop's thread. So the loop cannot miss both the reservation and the
  /// replica that follows it while it decides on a snapshot.
  public void release(KeySpan span) {
    loop.postForLater(() -> spans.remove(span));
  }

  /// The loop must ask this after it has looked at the replicas, which may narrow at any time.
  boolean overlap(KeySpan span) {
    return spans.stream().anyMatch(span::overlaps);
  }
}
