package io.massifdb.kvapi.archive;

/**
 * A file in a listing.
 *
 * @param name from the top of the destination
 */
public record StoredFile(String name, long bytes) {}
