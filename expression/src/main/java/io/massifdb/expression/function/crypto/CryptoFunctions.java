package io.massifdb.expression.function.crypto;

import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The functions of `pgcrypto`, but for the digests, and those of `uuid-ossp`.
public final class CryptoFunctions {
  static final SqlState FAILED = new SqlState("39000");
  private static final int RANDOM_BYTES_MAX = 1024;

  private CryptoFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry.strict(
        "crypt(text,text) text", (a, _) -> PasswordHashes.crypt(text(a, 0), text(a, 1)));
    for (String rounds : List.of("", ",int4")) {
      registerRandom(
          registry,
          "gen_salt(text" + rounds + ") text",
          (a, site) ->
              PasswordHashes.salt(
                  text(a, 0), a.length > 1 ? small(a, 1) : 0, random(16, site.context())));
    }
    registerRandom(
        registry,
        "gen_random_bytes(int4) bytea",
        (a, site) -> {
          if (small(a, 0) < 1 || small(a, 0) > RANDOM_BYTES_MAX) {
            throw new SqlException(FAILED, "Length not in range");
          }
          return random(small(a, 0), site.context());
        });
    for (String name : List.of("encrypt", "decrypt")) {
      boolean encrypts = name.equals("encrypt");
      registry.strict(
          name + "(bytea,bytea,text) bytea",
          (a, _) -> RawCiphers.run(encrypts, bytes(a, 0), bytes(a, 1), new byte[0], text(a, 2)));
      registry.strict(
          name + "_iv(bytea,bytea,bytea,text) bytea",
          (a, _) -> RawCiphers.run(encrypts, bytes(a, 0), bytes(a, 1), bytes(a, 2), text(a, 3)));
    }
    registerPgp(registry);
  }

  private static void registerPgp(FunctionRegistry registry) {
    for (String data : List.of("text", "bytea")) {
      String suffix = data.equals("text") ? "(" : "_bytea(";
      for (String options : List.of("", ",text")) {
        for (String key : List.of("text", "bytea")) {
          String name = key.equals("text") ? "pgp_sym_" : "pgp_pub_";
          registry
              .strict(
                  name + "encrypt" + suffix + data + "," + key + options + ") bytea",
                  pgp((a, site) ->
                      new PgpEncryption(optional(a, 2), site.context())
                          .encrypt(Arguments.value(a, 0), Arguments.value(a, 1))))
              .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
        }
        registry.strict(
            "pgp_sym_decrypt" + suffix + "bytea,text" + options + ") " + data,
            pgp((a, _) ->
                PgpDecryption.decrypt(
                    bytes(a, 0), null, text(a, 1), optional(a, 2), data.equals("text"))));
      }
      for (String more : List.of("", ",text", ",text,text")) {
        registry.strict(
            "pgp_pub_decrypt" + suffix + "bytea,bytea" + more + ") " + data,
            pgp((a, _) ->
                PgpDecryption.decrypt(
                    bytes(a, 0),
                    bytes(a, 1),
                    optional(a, 2),
                    optional(a, 3),
                    data.equals("text"))));
      }
    }
    registry.strict("pgp_key_id(bytea) text", pgp((a, _) -> PgpDecryption.keyId(bytes(a, 0))));
    registry.strict(
        "armor(bytea) text", pgp((a, _) -> Armor.wrap(bytes(a, 0), List.of(), List.of())));
    registry.strict(
        "armor(bytea,text[],text[]) text",
        pgp((a, _) -> Armor.wrap(bytes(a, 0), array(a, 1).values(), array(a, 2).values())));
    registry.strict("dearmor(text) bytea", pgp((a, _) -> Armor.unwrap(text(a, 0))));
    registry.rows(
        "pgp_armor_headers(text) record",
        (a, _) -> {
          BouncyCastle.requirePgp();
          return Armor.headers(text(a, 0)).iterator();
        });
  }

  private static Function.Scalar pgp(Function.Scalar code) {
    return (a, site) -> {
      BouncyCastle.requirePgp();
      return code.call(a, site);
    };
  }

  private static String optional(@Nullable Object[] a, int index) {
    return index < a.length ? text(a, index) : "";
  }

  /// Registers a function that only returns something random.
  static void registerRandom(FunctionRegistry registry, String signature, Function.Scalar code) {
    registry.strict(signature, code).with(Flag.VOLATILE, Flag.NO_EFFECT, Flag.GATEWAY_ONLY);
  }

  static byte[] random(int count, EvaluationContext context) {
    ByteBuffer bytes = ByteBuffer.allocate(count + Long.BYTES);
    while (bytes.position() < count) {
      bytes.putLong(context.randomLong());
    }
    return Arrays.copyOf(bytes.array(), count);
  }
}
