package io.massifdb.rangestore.engine.encrypted;

import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/// Makes a nearly full stack overflow before a call of RocksDB instead of within it.
///
/// SQL can recurse until the stack overflows, which fails only the statement. But an overflow at
/// the start of an upcall cannot be caught, and ends the JVM.
///
/// The check calls a generated method that has very many local variables. The JVM makes sure that
/// the interpreter would have room for them, even in compiled code, where it touches one word of
/// each page.
public final class StackReserve {
  /// RocksDB's frames and those of an upcall take a small part of this.
  private static final int BYTES = 128 << 10;

  private static final MethodHandle LARGE_FRAME = generate();

  /// The compiler cannot know this value, so it must keep the division that may throw, and with it
  /// the frame.
  private static volatile int divisor = 1;

  private StackReserve() {}

  /// Throws a [StackOverflowError] unless the stack has room for a read of an encrypted file.
  public static void check() {
    try {
      LARGE_FRAME.invokeExact(divisor);
    } catch (RuntimeException | Error unchecked) {
      throw unchecked;
    } catch (Throwable impossible) {
      throw new AssertionError(impossible);
    }
  }

  private static MethodHandle generate() {
    byte[] bytes =
        ClassFile.of()
            .build(
                ClassDesc.of(StackReserve.class.getName() + "Frame"),
                type ->
                    type.withMethodBody(
                        "enter",
                        MethodTypeDesc.of(CD_void, CD_int),
                        ClassFile.ACC_STATIC,
                        code ->
                            code.iconst_1().iload(0).idiv().istore(BYTES / Long.BYTES).return_()));
    try {
      MethodHandles.Lookup generated = MethodHandles.lookup().defineHiddenClass(bytes, true);
      return generated.findStatic(
          generated.lookupClass(), "enter", MethodType.methodType(void.class, int.class));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }
}
