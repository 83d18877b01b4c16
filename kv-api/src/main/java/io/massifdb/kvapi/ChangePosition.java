package io.massifdb.kvapi;

/** Where a query goes on: at {@code key}, with its versions at or below {@code newest}. */
public record ChangePosition(Key key, Timestamp newest) {}
