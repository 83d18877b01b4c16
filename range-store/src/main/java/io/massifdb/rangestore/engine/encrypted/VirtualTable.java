package io.massifdb.rangestore.engine.encrypted;

import static io.massifdb.rangestore.engine.encrypted.Native.WORD;

import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.function.LongConsumer;

/// The table of virtual methods of a C++ class, some of which Java implements. It lives as long as
/// the process.
///
/// An exception that leaves an upcall ends the JVM, so all upcalls are made here and catch
/// everything.
@SuppressWarnings("restricted") // The node starts with native access enabled.
final class VirtualTable {
  /// A table has the offset of the object and its type information before the first method.
  private static final int PREAMBLE_WORDS = 2;

  private static final long OK = 0;
  private static final long NOT_SUPPORTED = 3;
  private static final long IO_ERROR = 5;

  /// A method that returns a `Status`, which the caller provides at the address `status`. That is
  /// an I/O error until the method overwrites it, so a method that fails never reports success, and
  /// never corruption.
  interface Method {
    void call(long status, long self, long a, long b, long c, long d) throws Exception;
  }

  private final long methods;

  /// Copies the methods of a base class.
  ///
  /// @param base the address of its first method
  VirtualTable(long base, int inherited, int added) {
    this.methods = Native.permanent(PREAMBLE_WORDS + inherited + added) + PREAMBLE_WORDS * WORD;
    for (long slot = -PREAMBLE_WORDS; slot < inherited; slot++) {
      Native.setWord(methods + slot * WORD, Native.word(base + slot * WORD));
    }
  }

  /// Returns the address of the first method in a table that the library exports.
  static long exported(String symbol) {
    return Native.symbol(symbol) + PREAMBLE_WORDS * WORD;
  }

  /// The first word of each object of the class.
  long pointer() {
    return methods;
  }

  void set(int slot, long function) {
    Native.setWord(methods + (long) slot * WORD, function);
  }

  void setConstant(int slot, long result) {
    MethodHandle constant = MethodHandles.constant(long.class, result);
    set(
        slot,
        MethodHandles.dropArguments(constant, 0, Native.SIGNATURE.toMethodType().parameterList()));
  }

  void setMethod(int slot, Method method) {
    set(slot, bound("runMethod", Method.class, method));
  }

  void setDestructor(int slot, LongConsumer destructor) {
    set(slot, bound("runDestructor", LongConsumer.class, destructor));
  }

  private void set(int slot, MethodHandle target) {
    set(slot, Linker.nativeLinker().upcallStub(target, Native.SIGNATURE, Arena.global()).address());
  }

  private static <T> MethodHandle bound(String name, Class<T> type, T target) {
    try {
      return MethodHandles.lookup()
          .findStatic(
              VirtualTable.class,
              name,
              Native.SIGNATURE.toMethodType().insertParameterTypes(0, type))
          .bindTo(target);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  static long runMethod(Method method, long status, long self, long a, long b, long c, long d) {
    setStatus(status, IO_ERROR);
    try {
      method.call(status, self, a, b, c, d);
    } catch (Throwable failure) {
      try {
        Native.setWord(status + WORD, Native.newCString("encryption failed: " + failure));
      } catch (Throwable _) {
        // Without memory for a message, RocksDB still sees the error.
      }
    }
    return status;
  }

  static long runDestructor(
      LongConsumer destructor, long self, long a, long b, long c, long d, long e) {
    try {
      destructor.accept(self);
    } catch (Throwable _) {
      // A destructor cannot report a failure, and it only leaks the object's few bytes.
    }
    return 0;
  }

  static void succeed(long status) {
    setStatus(status, OK);
  }

  static void decline(long status) {
    setStatus(status, NOT_SUPPORTED);
  }

  /// A `Status` is a word whose lowest byte is the code, and a pointer to a message.
  private static void setStatus(long status, long code) {
    Native.setWord(status, code);
    Native.setWord(status + WORD, 0);
  }
}
