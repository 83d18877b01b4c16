package io.massifdb.expression.function.system;

import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.integer;

import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.call.LargeObjects;
import io.massifdb.expression.function.FunctionRegistry;
import org.jspecify.annotations.Nullable;

/// The large object functions, such as `lo_open`.
public final class LargeObjectFunctions {
  private LargeObjectFunctions() {}

  private interface Body {
    Object apply(@Nullable Object[] arguments, LargeObjects objects);
  }

  public static void register(FunctionRegistry registry) {
    add(registry, "lo_creat(int4) oid", (_, objects) -> objects.create(0));
    add(registry, "lo_create(oid) oid", (a, objects) -> objects.create(integer(a, 0)));
    add(registry, "lo_open(oid,int4) int4", (a, o) -> o.open(integer(a, 0), integer(a, 1)));
    add(registry, "loread(int4,int4) bytea", (a, o) -> o.read(integer(a, 0), integer(a, 1)));
    add(
        registry,
        "lowrite(int4,bytea) int4",
        (a, objects) -> {
          objects.write(integer(a, 0), bytes(a, 1));
          return (long) bytes(a, 1).length;
        });
    for (String suffix : new String[] {"", "64"}) {
      String offset = suffix.isEmpty() ? "int4" : "int8";
      add(
          registry,
          "lo_lseek%s(int4,%s,int4) %s".formatted(suffix, offset, offset),
          (a, objects) -> objects.seek(integer(a, 0), integer(a, 1), integer(a, 2)));
      add(
          registry,
          "lo_tell%s(int4) %s".formatted(suffix, offset),
          (a, objects) -> objects.seek(integer(a, 0), 0, LargeObjects.FROM_POSITION));
      add(
          registry,
          "lo_truncate%s(int4,%s) int4".formatted(suffix, offset),
          (a, objects) -> {
            objects.truncate(integer(a, 0), integer(a, 1));
            return 0L;
          });
    }
    add(
        registry,
        "lo_close(int4) int4",
        (a, objects) -> {
          objects.close(integer(a, 0));
          return 0L;
        });
    add(
        registry,
        "lo_unlink(oid) int4",
        (a, objects) -> {
          objects.remove(integer(a, 0));
          return 1L;
        });
    registerWhole(registry);
  }

  /// Registers the functions that need no descriptor.
  private static void registerWhole(FunctionRegistry registry) {
    add(
        registry,
        "lo_from_bytea(oid,bytea) oid",
        (a, objects) -> {
          long oid = objects.create(integer(a, 0));
          put(objects, oid, 0, bytes(a, 1));
          return oid;
        });
    add(registry, "lo_get(oid) bytea", (a, o) -> get(o, integer(a, 0), 0, Integer.MAX_VALUE));
    add(
        registry,
        "lo_get(oid,int8,int4) bytea",
        (a, objects) -> get(objects, integer(a, 0), integer(a, 1), integer(a, 2)));
    add(
        registry,
        "lo_put(oid,int8,bytea) void",
        (a, objects) -> {
          put(objects, integer(a, 0), integer(a, 1), bytes(a, 2));
          return "";
        });
  }

  private static void add(FunctionRegistry registry, String signature, Body body) {
    registry
        .strict(signature, (a, site) -> body.apply(a, site.context().largeObjects()))
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
  }

  private static byte[] get(LargeObjects objects, long oid, long from, long length) {
    long descriptor = objects.open(oid, LargeObjects.READ);
    var _ = objects.seek(descriptor, from, LargeObjects.FROM_START);
    byte[] content = objects.read(descriptor, length);
    objects.close(descriptor);
    return content;
  }

  private static void put(LargeObjects objects, long oid, long offset, byte[] content) {
    long descriptor = objects.open(oid, LargeObjects.WRITE);
    var _ = objects.seek(descriptor, offset, LargeObjects.FROM_START);
    objects.write(descriptor, content);
    objects.close(descriptor);
  }
}
