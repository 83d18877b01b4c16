package io.massifdb.rangestore.load;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.List;

/// A sample of a range's recent commits.
///
/// @param spans each commit's span from its first to its last key, which may reach into other
///   ranges
public record CommitSample(List<KeySpan> spans) {
  /// Returns the commits that have keys on both sides of the split point.
  public List<KeySpan> crossing(Key boundary) {
    return spans.stream()
        .filter(it -> it.contains(boundary) && !it.start().equals(boundary))
        .toList();
  }
}
