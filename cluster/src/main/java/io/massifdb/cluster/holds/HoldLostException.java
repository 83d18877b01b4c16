package io.massifdb.cluster.holds;

/// A hold has passed its bound or does not exist, so the history that it kept may be gone.
public final class HoldLostException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  HoldLostException(String message) {
    super(message, null, false, false);
  }
}
