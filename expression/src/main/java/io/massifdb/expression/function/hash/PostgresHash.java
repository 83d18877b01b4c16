package io.massifdb.expression.function.hash;

import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import java.nio.charset.StandardCharsets;

/// PostgreSQL's hash of bytes (Bob Jenkins' lookup3). `hashtext` must match PostgreSQL, because
/// applications derive keys such as advisory lock ids from it.
public final class PostgresHash {
  private static final int START = 0x9e3779b9 + 3923095;

  private int a;
  private int b;
  private int c;

  private PostgresHash(byte[] key, long seed) {
    a = START + key.length;
    b = a;
    c = a;
    if (seed != 0) {
      a += (int) (seed >>> 32);
      b += (int) seed;
      mix();
    }
    int at = 0;
    for (; key.length - at >= 12; at += 12) {
      a += word(key, at, 4);
      b += word(key, at + 4, 4);
      c += word(key, at + 8, 4);
      mix();
    }
    int rest = key.length - at;
    a += word(key, at, Math.min(rest, 4));
    b += word(key, at + 4, Math.min(rest - 4, 4));
    // The lowest byte of c is kept for the length.
    c += word(key, at + 8, Math.min(rest - 8, 4)) << 8;
    finish();
  }

  public static void register(FunctionRegistry registry) {
    registry.strict(
        "hashtext(text) int4",
        (arguments, _) -> (long) new PostgresHash(bytes(Arguments.text(arguments, 0)), 0).c);
    registry.strict(
        "hashtextextended(text,int8) int8",
        (arguments, _) ->
            extended(bytes(Arguments.text(arguments, 0)), Arguments.integer(arguments, 1)));
  }

  static long extended(byte[] key, long seed) {
    PostgresHash hash = new PostgresHash(key, seed);
    return ((long) hash.b << 32) | (hash.c & 0xffff_ffffL);
  }

  static int of(byte[] key) {
    return new PostgresHash(key, 0).c;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static int word(byte[] key, int from, int count) {
    int word = 0;
    for (int i = 0; i < count; i++) {
      word |= (key[from + i] & 0xff) << (8 * i);
    }
    return word;
  }

  private void mix() {
    a -= c;
    a ^= Integer.rotateLeft(c, 4);
    c += b;
    b -= a;
    b ^= Integer.rotateLeft(a, 6);
    a += c;
    c -= b;
    c ^= Integer.rotateLeft(b, 8);
    b += a;
    a -= c;
    a ^= Integer.rotateLeft(c, 16);
    c += b;
    b -= a;
    b ^= Integer.rotateLeft(a, 19);
    a += c;
    c -= b;
    c ^= Integer.rotateLeft(b, 4);
    b += a;
  }

  private void finish() {
    c ^= b;
    c -= Integer.rotateLeft(b, 14);
    a ^= c;
    a -= Integer.rotateLeft(c, 11);
    b ^= a;
    b -= Integer.rotateLeft(a, 25);
    c ^= b;
    c -= Integer.rotateLeft(b, 16);
    a ^= c;
    a -= Integer.rotateLeft(c, 4);
    b ^= a;
    b -= Integer.rotateLeft(a, 14);
    c ^= b;
    c -= Integer.rotateLeft(b, 24);
  }
}
