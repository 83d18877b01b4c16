package io.massifdb.txnlayer;

/** Writes with a higher sequence came after it, as did locks and guards with a higher step. */
public record Savepoint(int sequence, long step) {}
