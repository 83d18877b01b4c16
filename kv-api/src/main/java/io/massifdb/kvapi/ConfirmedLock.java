package io.massifdb.kvapi;

/// A row lock that a request relies on. The range refuses the request if the lock was lost.
///
/// @param since the transaction must have held the lock without a gap from this time on
/// @param exclusive whether it is a FOR UPDATE lock. The gateway forgets a lock that an intent has
///   replaced, so the intent must keep that strength
public record ConfirmedLock(Timestamp since, boolean exclusive) {}
