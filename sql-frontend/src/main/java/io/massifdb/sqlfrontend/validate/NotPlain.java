package io.massifdb.sqlfrontend.validate;

/// Ends the attempt of [DirectBinder]: the query is wrong, or more than it knows.
final class NotPlain extends RuntimeException {
  private static final long serialVersionUID = 1L;

  NotPlain() {
    super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
  }

  static void unless(boolean plain) {
    if (!plain) {
      throw new NotPlain();
    }
  }
}
