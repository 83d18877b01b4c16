package io.massifdb.expression.call;

/// Port to large objects: files of bytes that are known by a number, which drivers use for BLOB and
/// CLOB. They are opened, read and written through descriptors, which end with the transaction.
public interface LargeObjects {
  /// Whence [#seek] counts.
  int FROM_START = 0;

  int FROM_POSITION = 1;
  int FROM_END = 2;

  /// Flags of [#open].
  int WRITE = 0x20000;

  int READ = 0x40000;

  /// Makes an empty one; its number.
  ///
  /// @param oid the wanted number, 0 for any that is free
  long create(long oid);

  void remove(long oid);

  /// A descriptor for it, at its beginning.
  long open(long oid, long flags);

  void close(long descriptor);

  /// The next bytes; fewer at the end.
  byte[] read(long descriptor, long length);

  void write(long descriptor, byte[] content);

  /// The new position.
  long seek(long descriptor, long offset, long whence);

  void truncate(long descriptor, long length);
}
