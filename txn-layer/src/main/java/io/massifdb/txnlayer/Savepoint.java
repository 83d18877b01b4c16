package io.massifdb.txnlayer;

/// A savepoint. Writes with a higher sequence, and locks and guards with a higher step, came after
/// it.
public record Savepoint(int sequence, long step) {}
