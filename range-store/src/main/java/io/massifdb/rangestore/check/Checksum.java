package io.massifdb.rangestore.check;

/// The SHA-256 of a replica's state.
///
/// @param index the log index of the marker; only checksums at the same index are comparable
/// @param bytes the size of the keys and values that were hashed
public record Checksum(long index, String hex, long bytes) {}
