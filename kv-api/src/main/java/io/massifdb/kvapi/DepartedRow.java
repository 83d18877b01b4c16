package io.massifdb.kvapi;

/// A row that a read found at `key` was deleted or moved by a commit at `at`.
public record DepartedRow(Key key, Timestamp at, RowOutcome outcome) {}
