package io.massifdb.kvapi;

/** The row that a read found under the key has left it, by a commit at {@code at}. */
public record Departure(Key key, Timestamp at, RowFate fate) {}
