package io.massifdb.kvapi;

/// Which versions of a key a [ChangeQuery] wants.
public enum ChangeMode {
  /// Every version in (from, to], including deletions. `before` is the value of the preceding
  /// version.
  ALL,
  /// The newest version in (from, to], even if it is a deletion. `before` is the value at `from`.
  NEWEST,
  /// The rows as of `to`, however old they are.
  LIVE
}
