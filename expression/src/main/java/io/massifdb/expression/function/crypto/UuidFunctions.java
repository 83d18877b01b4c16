package io.massifdb.expression.function.crypto;

import static io.massifdb.expression.function.Arguments.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/// The functions of `uuid-ossp`, but for `uuid_generate_v4`.
public final class UuidFunctions {
  /// From the start of the Gregorian calendar to 1970, in steps of 100 ns.
  static final long EPOCH_TICKS = 0x01b2_1dd2_1381_4000L;

  private static final long MULTICAST = 1L << 40;

  private UuidFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry.strict("uuid_nil() uuid", (_, _) -> new UUID(0, 0));
    for (String space : List.of("dns 0", "url 1", "oid 2", "x500 4")) {
      String[] parts = space.split(" ", -1);
      UUID id = UUID.fromString("6ba7b81" + parts[1] + "-9dad-11d1-80b4-00c04fd430c8");
      registry.strict("uuid_ns_" + parts[0] + "() uuid", (_, _) -> id);
    }
    for (String name : List.of("uuid_generate_v1", "uuid_generate_v1mc")) {
      CryptoFunctions.registerRandom(
          registry, name + "() uuid", (_, site) -> timed(site.context()));
    }
    registry.strict(
        "uuid_generate_v3(uuid,text) uuid", (a, _) -> hashed(3, DigestUtils.md5(named(a))));
    registry.strict(
        "uuid_generate_v5(uuid,text) uuid", (a, _) -> hashed(5, DigestUtils.sha1(named(a))));
  }

  /// With a random node in place of a hardware address.
  private static UUID timed(EvaluationContext context) {
    long ticks = context.clockMicros() * 10 + EPOCH_TICKS;
    return versioned(
        1,
        (ticks << 32) | ((ticks >>> 16) & 0xffff_0000L) | (ticks >>> 48),
        context.randomLong() | MULTICAST);
  }

  private static byte[] named(@Nullable Object[] a) {
    UUID space = (UUID) Arguments.value(a, 0);
    byte[] name = text(a, 1).getBytes(UTF_8);
    return ByteBuffer.allocate(16 + name.length)
        .putLong(space.getMostSignificantBits())
        .putLong(space.getLeastSignificantBits())
        .put(name)
        .array();
  }

  private static UUID hashed(int version, byte[] hash) {
    ByteBuffer bits = ByteBuffer.wrap(hash);
    return versioned(version, bits.getLong(), bits.getLong());
  }

  static UUID versioned(long version, long high, long low) {
    return new UUID((high & ~0xf000L) | (version << 12), (low & (-1L >>> 2)) | Long.MIN_VALUE);
  }
}
