package io.massifdb.kvapi;

/// A row that a read found at `key` was deleted or moved by a commit at `at`.
public record Departure(Key key, Timestamp at, RowFate fate) {}
