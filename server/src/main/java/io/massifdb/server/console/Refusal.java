package io.massifdb.server.console;

/// A request to `/api` that is not carried out, with its HTTP status and a reason.
final class Refusal extends RuntimeException {
  private final int status;

  Refusal(int status, String reason) {
    super(reason, null, false, false);
    this.status = status;
  }

  int status() {
    return status;
  }
}
