package io.massifdb.kvapi;

/// A write listed in a STAGING record. The transaction is committed when all of them are in place
/// at or below C.
public record StagedWrite(Key key, int sequence) {}
