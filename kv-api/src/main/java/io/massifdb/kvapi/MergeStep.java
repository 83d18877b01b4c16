package io.massifdb.kvapi;

/// The requests that the left range of a merge sends to the right range.
public enum MergeStep {
  /// Asks one node, leaseholder or not, whether it has running replicas of both ranges.
  PROBE,
  /// Makes the range stop serving, and apply no command other than [#THAW].
  FREEZE,
  /// Asks one node whether the merge's preparation and the freeze are durable in its engine.
  CONFIRM,
  /// Ends a failed attempt. The range never freezes for that attempt again.
  THAW
}
