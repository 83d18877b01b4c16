package io.massifdb.expression.value;

import java.util.Arrays;

/// The datum of `inet` and `cidr`: bytes whose order is PostgreSQL's, by the version, then by the
/// network, its length, and the host.
///
/// ```text
/// version     4 or 6                     1 byte
/// network     the address, host bits 0   4 or 16 bytes
/// bits        length of the network      1 byte
/// address                                4 or 16 bytes
/// ```
///
/// So addresses are compared, hashed and kept in keys as bytea is.
public final class NetworkAddresses {
  private NetworkAddresses() {}

  /// @param address 4 or 16 bytes
  public static byte[] of(byte[] address, int bits) {
    int size = address.length;
    byte[] datum = new byte[2 + 2 * size];
    datum[0] = (byte) (size == 4 ? 4 : 6);
    System.arraycopy(masked(address, bits), 0, datum, 1, size);
    datum[1 + size] = (byte) bits;
    System.arraycopy(address, 0, datum, 2 + size, size);
    return datum;
  }

  public static int version(byte[] datum) {
    return datum[0];
  }

  /// 4 or 16 bytes.
  public static byte[] address(byte[] datum) {
    return Arrays.copyOfRange(datum, 2 + size(datum), datum.length);
  }

  public static int bits(byte[] datum) {
    return datum[1 + size(datum)] & 0xff;
  }

  public static int maximumBits(byte[] datum) {
    return 8 * size(datum);
  }

  private static int size(byte[] datum) {
    return (datum.length - 2) / 2;
  }

  /// The address with zeros behind the network.
  public static byte[] masked(byte[] address, int bits) {
    byte[] result = address.clone();
    for (int i = 0; i < result.length; i++) {
      result[i] &= (byte) mask(bits, i);
    }
    return result;
  }

  /// The byte of a netmask at a position.
  static int mask(int bits, int index) {
    return 0xff & (0xff00 >> Math.clamp(bits - 8L * index, 0, 8));
  }

  public static byte[] network(byte[] datum) {
    return of(masked(address(datum), bits(datum)), bits(datum));
  }

  /// Whether the first network has the second within it, or is the same.
  public static boolean contains(byte[] outer, byte[] inner) {
    return outer[0] == inner[0]
        && bits(outer) <= bits(inner)
        && Arrays.equals(masked(address(outer), bits(outer)), masked(address(inner), bits(outer)));
  }

  /// @param length whether to print the prefix length even for a single host
  public static String format(byte[] datum, boolean length) {
    String address = formatAddress(address(datum));
    return length || bits(datum) < maximumBits(datum) ? address + "/" + bits(datum) : address;
  }

  public static String formatAddress(byte[] address) {
    return address.length == 4 ? formatVersion4(address, 0) : formatVersion6(address);
  }

  private static String formatVersion4(byte[] bytes, int start) {
    StringBuilder text = new StringBuilder();
    for (int i = start; i < start + 4; i++) {
      text.append(i == start ? "" : ".").append(bytes[i] & 0xff);
    }
    return text.toString();
  }

  private static String formatVersion6(byte[] address) {
    int[] words = new int[8];
    for (int i = 0; i < 8; i++) {
      words[i] = (address[2 * i] & 0xff) << 8 | (address[2 * i + 1] & 0xff);
    }
    int start = longestZeros(words);
    int end = start + zerosAt(words, start);
    if (end - start < 2) {
      start = 8;
      end = 8;
    }
    boolean embedded =
        start == 0 && (end == 6 || (end == 7 && words[7] != 1) || (end == 5 && words[5] == 0xffff));
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < 8; i++) {
      if (i >= start && i < end) {
        text.append(i == start ? ":" : "");
        continue;
      }
      text.append(i == 0 ? "" : ":");
      if (i == 6 && embedded) {
        return text.append(formatVersion4(address, 12)).toString();
      }
      text.append(Integer.toHexString(words[i]));
    }
    return end == 8 && start < 8 ? text.append(':').toString() : text.toString();
  }

  private static int longestZeros(int[] words) {
    int best = 0;
    for (int i = 1; i < words.length; i++) {
      if (zerosAt(words, i) > zerosAt(words, best)) {
        best = i;
      }
    }
    return best;
  }

  private static int zerosAt(int[] words, int start) {
    int end = start;
    while (end < words.length && words[end] == 0) {
      end++;
    }
    return end - start;
  }
}
