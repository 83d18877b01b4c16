package io.massifdb.kvapi.changes;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;

/** Where a query goes on: at {@code key}, with its versions at or below {@code newest}. */
public record ChangePosition(Key key, Timestamp newest) {}
