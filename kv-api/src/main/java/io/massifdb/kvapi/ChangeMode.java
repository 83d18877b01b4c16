package io.massifdb.kvapi;

/** Which versions of a key a {@link ChangeQuery} wants. */
public enum ChangeMode {
  /**
   * Every version in (from, to], deletions too. The value before is that of the version beneath.
   */
  ALL,
  /** The newest version in (from, to], a deletion too. The value before is that at {@code from}. */
  NEWEST,
  /** The rows as of {@code to}, however old they are. */
  LIVE
}
