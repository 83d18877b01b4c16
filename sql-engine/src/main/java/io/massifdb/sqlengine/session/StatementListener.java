package io.massifdb.sqlengine.session;

/** Hears of each statement of one session, on the session's thread. It must not throw. */
public interface StatementListener {
  /** The next statements are parts of this text, which has the comments around them too. */
  default void textArrives(String text) {}

  /** Before any work. */
  default void begins(RunningStatement statement) {}

  /** After the commit of a statement that is its whole transaction; once for all its attempts. */
  default void ends(RunningStatement statement) {}
}
