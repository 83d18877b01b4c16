package io.massifdb.rangestore.log;

/// Durable log data is damaged or missing. The store does not start, because it may have forgotten
/// votes or acknowledged entries. The operator must wipe it and let it join as a new node.
public final class LogCorruption extends RuntimeException {
  LogCorruption(String message) {
    super(message);
  }
}
