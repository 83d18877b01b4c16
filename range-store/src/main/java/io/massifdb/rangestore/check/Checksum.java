package io.massifdb.rangestore.check;

/**
 * The SHA-256 of a replica's state.
 *
 * @param index of the marker in the log; only checksums of one index can be compared
 * @param bytes of the keys and values that went into it
 */
public record Checksum(long index, String hex, long bytes) {}
