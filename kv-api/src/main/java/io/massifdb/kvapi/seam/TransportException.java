package io.massifdb.kvapi.seam;

/// A call got no answer. `sent`: the peer may have received it.
public final class TransportException extends RuntimeException {
  private final boolean sent;
  private final boolean refused;

  public TransportException(String message, boolean sent) {
    this(message, sent, false);
  }

  public TransportException(String message, boolean sent, boolean refused) {
    super(message);
    this.sent = sent;
    this.refused = refused;
  }

  public boolean sent() {
    return sent;
  }

  /// Whether the network worked, but one side did not accept the other's certificate or greeting.
  public boolean refused() {
    return refused;
  }
}
