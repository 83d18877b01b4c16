package io.massifdb.rangestore.engine;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;

/// Calls RocksDB's C interface, which its Java library also exports, for the inner loop of scans.
/// The Java interface creates an array within each call for a key or a value, which costs as much
/// as RocksDB's own work.
///
/// A `rocksdb_iterator_t` is a struct with one pointer to the iterator, so eight bytes that hold
/// the Java object's handle can stand in for it. If a function is missing, [#AVAILABLE] is false
/// and callers use the Java interface.
@SuppressWarnings(
    "restricted") // native calls are restricted; the node starts with native access enabled
final class IteratorCalls {
  private static final SymbolLookup LIBRARY = SymbolLookup.loaderLookup();

  static final boolean AVAILABLE =
      LIBRARY.find("rocksdb_iter_next").isPresent()
          && LIBRARY.find("rocksdb_iter_valid").isPresent()
          && LIBRARY.find("rocksdb_iter_key").isPresent()
          && LIBRARY.find("rocksdb_iter_value").isPresent();

  /// This may read from disk, so it is not a critical call. The others only read memory.
  private static final MethodHandle NEXT =
      call("rocksdb_iter_next", FunctionDescriptor.ofVoid(JAVA_LONG));

  private static final MethodHandle VALID =
      call(
          "rocksdb_iter_valid",
          FunctionDescriptor.of(JAVA_BYTE, JAVA_LONG),
          Linker.Option.critical(false));

  private static final MethodHandle KEY = read("rocksdb_iter_key");
  private static final MethodHandle VALUE = read("rocksdb_iter_value");

  private static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

  private IteratorCalls() {}

  private static MethodHandle read(String name) {
    return call(
        name,
        FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG),
        Linker.Option.critical(false));
  }

  private static MethodHandle call(
      String name, FunctionDescriptor signature, Linker.Option... options) {
    return LIBRARY
        .find(name)
        .map(address -> Linker.nativeLinker().downcallHandle(address, signature, options))
        .orElseGet(() -> MethodHandles.empty(signature.toMethodType()));
  }

  /// Advances the iterator.
  ///
  /// @param cell the address of sixteen bytes: the struct, and room for a length
  static void next(long cell) {
    try {
      NEXT.invokeExact(cell);
    } catch (Throwable impossible) {
      throw new AssertionError(impossible);
    }
  }

  static boolean isValid(long cell) {
    try {
      return (byte) VALID.invokeExact(cell) != 0;
    } catch (Throwable impossible) {
      throw new AssertionError(impossible);
    }
  }

  static byte[] key(long cell) {
    try {
      return copy((long) KEY.invokeExact(cell, cell + 8), cell);
    } catch (Throwable impossible) {
      throw new AssertionError(impossible);
    }
  }

  static byte[] value(long cell) {
    try {
      return copy((long) VALUE.invokeExact(cell, cell + 8), cell);
    } catch (Throwable impossible) {
      throw new AssertionError(impossible);
    }
  }

  private static byte[] copy(long address, long cell) {
    byte[] bytes = new byte[Math.toIntExact(MEMORY.get(JAVA_LONG_UNALIGNED, cell + 8))];
    MemorySegment.copy(MEMORY, JAVA_BYTE, address, bytes, 0, bytes.length);
    return bytes;
  }
}
