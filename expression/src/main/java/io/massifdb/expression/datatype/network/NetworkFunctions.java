package io.massifdb.expression.datatype.network;

import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.integer;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.NetworkAddresses;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.StringJoiner;
import java.util.function.IntBinaryOperator;

/// Operators and functions on `inet`, `cidr` ([NetworkAddresses]) and `macaddr`.
public final class NetworkFunctions {
  private NetworkFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerContainment(registry);
    registerTexts(registry);
    registerParts(registry);
    registerArithmetic(registry);
    registry.strict(
        "trunc(macaddr) macaddr", (a, _) -> Arrays.copyOf(Arrays.copyOf(bytes(a, 0), 3), 6));
  }

  /// The bitwise operators and `abbrev`.
  public static void registerBits(FunctionRegistry registry) {
    registry.strict(
        "~(inet) inet",
        (a, _) ->
            NetworkAddresses.of(
                complement(NetworkAddresses.address(bytes(a, 0))),
                NetworkAddresses.bits(bytes(a, 0))));
    registry.strict(
        "&(inet,inet) inet", (a, _) -> combined("AND", bytes(a, 0), bytes(a, 1), (x, y) -> x & y));
    registry.strict(
        "|(inet,inet) inet", (a, _) -> combined("OR", bytes(a, 0), bytes(a, 1), (x, y) -> x | y));
    registry.strict("abbrev(inet) text", (a, _) -> NetworkAddresses.format(bytes(a, 0), false));
    registry.strict("abbrev(cidr) text", (a, _) -> abbreviated(bytes(a, 0)));
  }

  private static byte[] combined(String name, byte[] left, byte[] right, IntBinaryOperator bits) {
    if (left[0] != right[0]) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "cannot " + name + " inet values of different sizes");
    }
    byte[] address = NetworkAddresses.address(left);
    byte[] other = NetworkAddresses.address(right);
    for (int i = 0; i < address.length; i++) {
      address[i] = (byte) bits.applyAsInt(address[i], other[i]);
    }
    return NetworkAddresses.of(
        address, Math.max(NetworkAddresses.bits(left), NetworkAddresses.bits(right)));
  }

  /// Leaves out the bytes or words that lie behind the mask.
  private static String abbreviated(byte[] network) {
    byte[] address = NetworkAddresses.address(network);
    int bits = NetworkAddresses.bits(network);
    if (address.length > 4) {
      return abbreviatedWords(address, bits) + "/" + bits;
    }
    StringJoiner text = new StringJoiner(".", "", "/" + bits);
    for (int i = 0; i < Math.max(1, Math.ceilDiv(bits, 8)); i++) {
      text.add(Integer.toString(address[i] & 0xff));
    }
    return text.toString();
  }

  /// Unlike the output of an address, this has `::` also for a single word of zeros.
  private static String abbreviatedWords(byte[] address, int bits) {
    if (bits == 0) {
      return "::";
    }
    int words = Math.max(2, Math.ceilDiv(bits, 16));
    int start = 0;
    int length = 0;
    int run = 0;
    for (int i = 0; i < words; i++) {
      run = address[2 * i] == 0 && address[2 * i + 1] == 0 ? run + 1 : 0;
      if (run > length) {
        length = run;
        start = i + 1 - run;
      }
    }
    if (words == 8 && start == 0 && NetworkAddresses.formatAddress(address).contains(".")) {
      String embedded = NetworkAddresses.formatAddress(address);
      return bits > 120 ? embedded : embedded.substring(0, embedded.lastIndexOf('.'));
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < words; i++) {
      if (i >= start && i < start + length) {
        text.append(i == start ? ":" : "").append(i == words - 1 ? ":" : "");
      } else {
        int word = (address[2 * i] & 0xff) << 8 | (address[2 * i + 1] & 0xff);
        text.append(i == 0 ? "" : ":").append(Integer.toHexString(word));
      }
    }
    return text.toString();
  }

  private static void registerContainment(FunctionRegistry registry) {
    registry.strict("<<(inet,inet) bool", (a, _) -> isStrictlyWithin(bytes(a, 0), bytes(a, 1)));
    registry.strict(">>(inet,inet) bool", (a, _) -> isStrictlyWithin(bytes(a, 1), bytes(a, 0)));
    registry.strict(
        "<<=(inet,inet) bool", (a, _) -> NetworkAddresses.contains(bytes(a, 1), bytes(a, 0)));
    registry.strict(
        ">>=(inet,inet) bool", (a, _) -> NetworkAddresses.contains(bytes(a, 0), bytes(a, 1)));
    registry.strict(
        "&&(inet,inet) bool",
        (a, _) ->
            NetworkAddresses.contains(bytes(a, 0), bytes(a, 1))
                || NetworkAddresses.contains(bytes(a, 1), bytes(a, 0)));
    registry.strict("inet_same_family(inet,inet) bool", (a, _) -> bytes(a, 0)[0] == bytes(a, 1)[0]);
  }

  private static boolean isStrictlyWithin(byte[] inner, byte[] outer) {
    return NetworkAddresses.bits(inner) > NetworkAddresses.bits(outer)
        && NetworkAddresses.contains(outer, inner);
  }

  private static void registerTexts(FunctionRegistry registry) {
    registry.strict("text(inet) text", (a, _) -> NetworkAddresses.format(bytes(a, 0), true));
    registry.strict(
        "host(inet) text",
        (a, _) -> NetworkAddresses.formatAddress(NetworkAddresses.address(bytes(a, 0))));
  }

  private static void registerParts(FunctionRegistry registry) {
    registry.strict("family(inet) int4", (a, _) -> (long) NetworkAddresses.version(bytes(a, 0)));
    registry.strict("masklen(inet) int4", (a, _) -> (long) NetworkAddresses.bits(bytes(a, 0)));
    registry.strict("network(inet) cidr", (a, _) -> NetworkAddresses.network(bytes(a, 0)));
    registry.strict("cidr(inet) cidr", (a, _) -> NetworkAddresses.network(bytes(a, 0)));
    registry.strict("netmask(inet) inet", (a, _) -> host(netmask(bytes(a, 0))));
    registry.strict("hostmask(inet) inet", (a, _) -> host(complement(netmask(bytes(a, 0)))));
    registry.strict(
        "broadcast(inet) inet",
        (a, _) -> {
          byte[] datum = bytes(a, 0);
          byte[] hosts = complement(netmask(datum));
          byte[] last = NetworkAddresses.address(datum);
          for (int i = 0; i < last.length; i++) {
            last[i] |= hosts[i];
          }
          return NetworkAddresses.of(last, NetworkAddresses.bits(datum));
        });
    registry.strict(
        "set_masklen(inet,int4) inet",
        (a, _) -> {
          byte[] datum = bytes(a, 0);
          return NetworkAddresses.of(NetworkAddresses.address(datum), length(datum, integer(a, 1)));
        });
    registry.strict(
        "set_masklen(cidr,int4) cidr",
        (a, _) -> {
          byte[] datum = bytes(a, 0);
          return NetworkAddresses.network(
              NetworkAddresses.of(NetworkAddresses.address(datum), length(datum, integer(a, 1))));
        });
    registry.strict("inet_merge(inet,inet) cidr", (a, _) -> merge(bytes(a, 0), bytes(a, 1)));
  }

  private static int length(byte[] datum, long bits) {
    int maximum = NetworkAddresses.maximumBits(datum);
    if (bits < -1 || bits > maximum) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "invalid mask length: " + bits);
    }
    return bits == -1 ? maximum : (int) bits;
  }

  private static byte[] netmask(byte[] datum) {
    byte[] all = new byte[NetworkAddresses.maximumBits(datum) / 8];
    Arrays.fill(all, (byte) 0xff);
    return NetworkAddresses.masked(all, NetworkAddresses.bits(datum));
  }

  private static byte[] host(byte[] address) {
    return NetworkAddresses.of(address, 8 * address.length);
  }

  /// The smallest network that has both.
  private static byte[] merge(byte[] left, byte[] right) {
    if (left[0] != right[0]) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "cannot merge addresses from different families");
    }
    int bits = Math.min(NetworkAddresses.bits(left), NetworkAddresses.bits(right));
    byte[] address = NetworkAddresses.address(left);
    byte[] other = NetworkAddresses.address(right);
    while (!Arrays.equals(
        NetworkAddresses.masked(address, bits), NetworkAddresses.masked(other, bits))) {
      bits--;
    }
    return NetworkAddresses.of(NetworkAddresses.masked(address, bits), bits);
  }

  private static void registerArithmetic(FunctionRegistry registry) {
    registry.strict(
        "+(inet,int8) inet", (a, _) -> plus(bytes(a, 0), BigInteger.valueOf(integer(a, 1))));
    registry.strict(
        "+(int8,inet) inet", (a, _) -> plus(bytes(a, 1), BigInteger.valueOf(integer(a, 0))));
    registry.strict(
        "-(inet,int8) inet",
        (a, _) -> plus(bytes(a, 0), BigInteger.valueOf(integer(a, 1)).negate()));
    registry.strict("-(inet,inet) int8", (a, _) -> distance(bytes(a, 0), bytes(a, 1)));
  }

  private static byte[] complement(byte[] address) {
    byte[] result = new byte[address.length];
    for (int i = 0; i < result.length; i++) {
      result[i] = (byte) ~address[i];
    }
    return result;
  }

  private static BigInteger number(byte[] datum) {
    return new BigInteger(1, NetworkAddresses.address(datum));
  }

  private static byte[] plus(byte[] datum, BigInteger count) {
    BigInteger sum = number(datum).add(count);
    int maximum = NetworkAddresses.maximumBits(datum);
    if (sum.signum() < 0 || sum.bitLength() > maximum) {
      throw outOfRange();
    }
    byte[] digits = sum.toByteArray();
    byte[] address = new byte[maximum / 8];
    int used = Math.min(digits.length, address.length);
    System.arraycopy(digits, digits.length - used, address, address.length - used, used);
    return NetworkAddresses.of(address, NetworkAddresses.bits(datum));
  }

  private static Long distance(byte[] left, byte[] right) {
    if (left[0] != right[0]) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "cannot subtract inet values of different sizes");
    }
    BigInteger distance = number(left).subtract(number(right));
    if (distance.bitLength() > 63) {
      throw outOfRange();
    }
    return distance.longValue();
  }

  private static SqlException outOfRange() {
    return new SqlException(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "result is out of range");
  }
}
