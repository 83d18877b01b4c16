package io.massifdb.kvapi.seam;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Files below one directory, for the Raft log and small metadata. Names are relative, with '/'
/// between parts. What was not synced may be lost, torn or reordered by a crash; a created or
/// renamed file is there after a crash only if its directory was synced.
public interface Disk {
  /// Creates (or truncates) a file for appending, with `preallocateBytes` of zeroes reserved.
  AppendFile create(String name, long preallocateBytes) throws IOException;

  /// Opens an existing file for positional writes; keeps its content. A write may drop what lies
  /// behind it.
  AppendFile open(String name) throws IOException;

  /// Opens a file whose content is not needed any more under a new name. The caller must not rely
  /// on what it holds, but its blocks stay allocated.
  default AppendFile recycle(String from, String to) throws IOException {
    rename(from, to);
    return open(to);
  }

  boolean exists(String name) throws IOException;

  byte[] read(String name) throws IOException;

  /// Reads up to `length` bytes at `offset`; shorter at the end of the file.
  byte[] read(String name, long offset, int length) throws IOException;

  long size(String name) throws IOException;

  /// Names in a directory, sorted.
  List<String> list(String directory) throws IOException;

  void delete(String name) throws IOException;

  /// Atomic replacement of `to`.
  void rename(String from, String to) throws IOException;

  void syncDirectory(String directory) throws IOException;

  void createDirectories(String directory) throws IOException;

  /// Returns the size of the file system, or empty if there is no real one.
  default Optional<Space> space() throws IOException {
    return Optional.empty();
  }

  /// Returns the total size of all files below the directory. It may have to visit each of them.
  default OptionalLong usedBytes() throws IOException {
    return OptionalLong.empty();
  }

  /// The size of a disk.
  ///
  /// @param availableBytes what this process can still write
  record Space(long capacityBytes, long availableBytes) {}

  /// An open file. Confined to one writer at a time.
  interface AppendFile extends AutoCloseable {
    /// Writes all remaining bytes at the position.
    void write(long position, ByteBuffer bytes) throws IOException;

    byte[] read(long position, int length) throws IOException;

    /// Makes data durable (fdatasync). A failure is fatal for the store and is never retried.
    void sync() throws IOException;

    void truncate(long size) throws IOException;

    @Override
    void close() throws IOException;
  }
}
