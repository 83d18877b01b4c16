package io.massifdb.kvapi;

/** A row lock that a gateway says its transaction holds; {@code since} is the S of its request. */
public record ReclaimedLock(
    TransactionId transaction, NodeId gateway, Key key, LockStrength strength, Timestamp since) {}
