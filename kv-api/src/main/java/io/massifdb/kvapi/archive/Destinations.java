package io.massifdb.kvapi.archive;

/// Opens the destinations that a node may use. Thread-safe.
public interface Destinations {
  Destinations NONE =
      _ -> {
        throw new ArchiveException(
            ArchiveException.Kind.UNSUPPORTED, "this node has no storage for backups");
      };

  /// Checks the URI, but not whether the storage answers. The result needs no closing.
  ///
  /// @throws ArchiveException if the URI is malformed, or names what this node must not use
  Destination open(String uri);
}
