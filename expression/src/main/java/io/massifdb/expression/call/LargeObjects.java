package io.massifdb.expression.call;

/// Port to large objects: files of bytes that are known by a number, which drivers use for BLOB and
/// CLOB. They are opened, read and written through descriptors, which end with the transaction.
public interface LargeObjects {
  /// The `whence` values of [#seek].
  int FROM_START = 0;

  int FROM_POSITION = 1;
  int FROM_END = 2;

  /// Flags of [#open].
  int WRITE = 0x20000;

  int READ = 0x40000;

  /// Creates an empty large object and returns its oid.
  ///
  /// @param oid the wanted oid, or 0 for any free one
  long create(long oid);

  void remove(long oid);

  /// Returns a descriptor positioned at the start of the object.
  long open(long oid, long flags);

  void close(long descriptor);

  /// The next bytes; fewer at the end.
  byte[] read(long descriptor, long length);

  void write(long descriptor, byte[] content);

  /// Returns the new position.
  long seek(long descriptor, long offset, long whence);

  void truncate(long descriptor, long length);
}
