package io.massifdb.rangestore.load;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.List;

/// Some recent commits that one range has decided.
///
/// @param spans from the first to the last key of each, which may lie in other ranges
public record CommitSample(List<KeySpan> spans) {
  /// The commits that have keys on both sides of a border.
  public List<KeySpan> crossing(Key border) {
    return spans.stream().filter(it -> it.contains(border) && !it.start().equals(border)).toList();
  }
}
