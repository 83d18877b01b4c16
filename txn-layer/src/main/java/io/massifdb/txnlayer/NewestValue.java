package io.massifdb.txnlayer;

import io.massifdb.kvapi.Timestamp;
import org.jspecify.annotations.Nullable;

/// The result of [Transaction#getNewest].
///
/// @param value null if the key is absent
/// @param readAt pass it to a write of the key, which then fails if the key has changed since
@SuppressWarnings("ArrayRecordComponent") // never compared
public record NewestValue(byte @Nullable [] value, Timestamp readAt) {}
