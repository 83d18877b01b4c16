package io.massifdb.txnlayer;

import io.massifdb.kvapi.Timestamp;

/// What a gateway knows of the oracle's time without calling it.
///
/// @param issued a timestamp that the oracle has issued lately. Any earlier time is in the past
/// @param presentMillis an estimate of what the oracle would answer to a call that left now
public record RecentTime(Timestamp issued, long presentMillis) {}
