package io.massifdb.kvapi.archive;

/// A file in a listing.
///
/// @param name the path relative to the destination's root
public record StoredFile(String name, long bytes) {}
