package io.massifdb.server.seam.inline;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// The only class that uses internals of the JDK: it has no public way yet to choose the executor
/// of a virtual thread. Needs `--add-opens java.base/java.lang`.
final class JdkThreads {
  private static final @Nullable Internals INTERNALS = find();

  private record Internals(MethodHandle builder, MethodHandle carrier, Executor pool) {}

  private JdkThreads() {}

  private static @Nullable Internals find() {
    try {
      var lookup = MethodHandles.privateLookupIn(Thread.class, MethodHandles.lookup());
      Class<?> builder = Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder");
      Class<?> virtual = Class.forName("java.lang.VirtualThread");
      var pool = virtual.getDeclaredMethod("defaultScheduler");
      pool.setAccessible(true);
      return new Internals(
          lookup
              .findConstructor(builder, methodType(void.class, Executor.class))
              .asType(methodType(Thread.Builder.class, Executor.class)),
          lookup.findStatic(Thread.class, "currentCarrierThread", methodType(Thread.class)),
          (Executor) pool.invoke(null));
    } catch (ReflectiveOperationException | RuntimeException _) {
      return null;
    }
  }

  /// The other methods need this.
  static boolean isAvailable() {
    return INTERNALS != null;
  }

  /// Each time the thread can go on, it hands its next step to `executor`.
  static Thread.Builder virtualOn(Executor executor) {
    try {
      return (Thread.Builder) internals().builder.invokeExact(executor);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new AssertionError("the builder declares no exception", e);
    }
  }

  /// The platform thread that runs the caller.
  static Thread currentCarrier() {
    try {
      return (Thread) internals().carrier.invokeExact();
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new AssertionError("the method declares no exception", e);
    }
  }

  /// The pool that runs ordinary virtual threads.
  static Executor defaultPool() {
    return internals().pool;
  }

  private static Internals internals() {
    return Objects.requireNonNull(INTERNALS);
  }
}
