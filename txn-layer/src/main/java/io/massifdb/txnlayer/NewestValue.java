package io.massifdb.txnlayer;

import io.massifdb.kvapi.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * What {@link Transaction#getNewest} found.
 *
 * @param value null when absent
 * @param readAt to be passed with a write of the key, which then fails if the key changed since
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record NewestValue(byte @Nullable [] value, Timestamp readAt) {}
