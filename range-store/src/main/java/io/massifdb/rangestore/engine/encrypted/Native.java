package io.massifdb.rangestore.engine.encrypted;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;

/// Raw memory, and calls of functions of RocksDB and the C library.
///
/// On x86-64 the first six integers and pointers travel in registers, and a function ignores those
/// that it does not declare. So one signature serves all calls, in both directions.
@SuppressWarnings("restricted") // The node starts with native access enabled.
final class Native {
  static final int WORD = Long.BYTES;

  static final FunctionDescriptor SIGNATURE =
      FunctionDescriptor.of(
          JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

  private static final MemorySegment MEMORY =
      MemorySegment.ofAddress(0).reinterpret(Long.MAX_VALUE);
  private static final MethodHandle CALL = Linker.nativeLinker().downcallHandle(SIGNATURE);
  private static final long MALLOC = symbol("malloc");
  private static final long FREE = symbol("free");

  private Native() {}

  static long symbol(String name) {
    return Linker.nativeLinker()
        .defaultLookup()
        .or(SymbolLookup.loaderLookup())
        .findOrThrow(name)
        .address();
  }

  static long call(long function, long a, long b) {
    return call(function, a, b, 0, 0, 0, 0);
  }

  static long call(long function, long a, long b, long c, long d, long e, long f) {
    try {
      return (long) CALL.invokeExact(MemorySegment.ofAddress(function), a, b, c, d, e, f);
    } catch (RuntimeException | Error unchecked) {
      throw unchecked;
    } catch (Throwable impossible) {
      throw new AssertionError(impossible);
    }
  }

  /// Returns memory that [#free] or C++'s `delete[]` releases.
  static long allocate(long bytes) {
    long address = call(MALLOC, bytes, 0);
    if (address == 0) {
      throw new OutOfMemoryError("malloc failed");
    }
    return address;
  }

  static void free(long address) {
    var _ = call(FREE, address, 0);
  }

  /// Returns zeroed memory that lives as long as the process.
  static long permanent(int words) {
    return Arena.global().allocate(ADDRESS, words).address();
  }

  static long word(long address) {
    return MEMORY.get(JAVA_LONG, address);
  }

  static void setWord(long address, long value) {
    MEMORY.set(JAVA_LONG, address, value);
  }

  static MemorySegment segment(long address, long length) {
    return MEMORY.asSlice(address, length);
  }

  static void write(long address, byte[] source) {
    MemorySegment.copy(source, 0, MEMORY, JAVA_BYTE, address, source.length);
  }

  /// Reads a `Slice` or a `std::string`. Both begin with a pointer and a length.
  static byte[] slice(long address) {
    return segment(word(address), word(address + WORD)).toArray(JAVA_BYTE);
  }

  static String cString(long address) {
    return MEMORY.getString(address);
  }

  /// Returns a copy of the text in memory from [#allocate].
  static long newCString(String text) {
    byte[] bytes = (text + '\0').getBytes(UTF_8);
    long address = allocate(bytes.length);
    write(address, bytes);
    return address;
  }
}
