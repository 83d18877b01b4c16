package io.massifdb.expression.datatype.network;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.NetworkAddresses;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// `inet` and `cidr`; [NetworkAddresses] describes their values.
public final class InetType implements DataType {
  private static final int FAMILY_4 = 2;
  private static final int FAMILY_6 = 3;
  private static final Pattern OCTETS = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,9}){0,3}");
  private static final Pattern WORD = Pattern.compile("[0-9a-fA-F]{1,4}");
  private static final Pattern BITS = Pattern.compile("[0-9]{1,3}");

  /// A `cidr` refuses hosts, and its text may leave octets out.
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    int slash = text.indexOf('/');
    String host = slash < 0 ? text : text.substring(0, slash);
    boolean network = type.kind() == TypeKind.CIDR;
    byte @Nullable [] given = host.contains(":") ? version6(host) : octets(host);
    if (given == null || (slash >= 0 && !BITS.matcher(text.substring(slash + 1)).matches())) {
      throw type.invalidInput(text);
    }
    int size = host.contains(":") ? 16 : 4;
    int bits =
        slash >= 0
            ? Integer.parseInt(text.substring(slash + 1))
            : network && size == 4 ? classBits(given) : 8 * size;
    // A host is written whole, a network as far as it reaches.
    if (bits > 8 * size || (!network && bits / 8 > given.length)) {
      throw type.invalidInput(text);
    }
    byte[] address = Arrays.copyOf(given, size);
    if (network && !Arrays.equals(address, NetworkAddresses.masked(address, bits))) {
      throw new SqlException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid cidr value: \"" + text + "\"",
          "Value has bits set to right of mask.",
          null);
    }
    return NetworkAddresses.of(address, bits);
  }

  /// Returns the default prefix length of a network: that of its address class, or of the octets
  /// written.
  private static int classBits(byte[] given) {
    int first = given[0] & 0xff;
    int ofClass = first >= 240 ? 32 : first >= 224 ? 8 : first >= 192 ? 24 : first >= 128 ? 16 : 8;
    int bits = Math.max(ofClass, 8 * given.length);
    return bits == 8 && first == 224 ? 4 : bits;
  }

  private static byte @Nullable [] octets(String text) {
    if (!OCTETS.matcher(text).matches()) {
      return null;
    }
    String[] parts = text.split("\\.", -1);
    byte[] bytes = new byte[parts.length];
    for (int i = 0; i < parts.length; i++) {
      int octet = Integer.parseInt(parts[i]);
      if (octet > 255) {
        return null;
      }
      bytes[i] = (byte) octet;
    }
    return bytes;
  }

  private static byte @Nullable [] version6(String text) {
    int gap = text.indexOf("::");
    if (gap < 0) {
      byte[] all = words(text);
      return all != null && all.length == 16 ? all : null;
    }
    byte[] head = words(text.substring(0, gap));
    byte[] tail = words(text.substring(gap + 2));
    if (head == null || tail == null || head.length + tail.length > 14) {
      return null;
    }
    byte[] address = Arrays.copyOf(head, 16);
    System.arraycopy(tail, 0, address, 16 - tail.length, tail.length);
    return address;
  }

  /// Words between colons, the last perhaps an address of version 4.
  private static byte @Nullable [] words(String text) {
    ByteWriter out = new ByteWriter(16);
    String[] words = text.isEmpty() ? new String[0] : text.split(":", -1);
    for (int i = 0; i < words.length; i++) {
      byte[] last = i == words.length - 1 && words[i].contains(".") ? octets(words[i]) : null;
      if (last != null && last.length == 4) {
        out.writeBytes(last);
      } else if (WORD.matcher(words[i]).matches()) {
        out.writeShort(Integer.parseInt(words[i], 16));
      } else {
        return null;
      }
    }
    return out.toBytes();
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return NetworkAddresses.format((byte[]) value, type.kind() == TypeKind.CIDR);
  }

  /// Writes the family, the bits, whether it is a cidr, the number of bytes, and the address.
  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    byte[] datum = (byte[]) value;
    byte[] address = NetworkAddresses.address(datum);
    out.writeByte(address.length == 4 ? FAMILY_4 : FAMILY_6);
    out.writeByte(NetworkAddresses.bits(datum));
    out.writeByte(type.kind() == TypeKind.CIDR ? 1 : 0);
    out.writeByte(address.length);
    out.writeBytes(address);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    int family = in.readByte();
    int bits = in.readByte() & 0xff;
    in.readByte();
    int size = in.readByte();
    boolean known = (family == FAMILY_4 && size == 4) || (family == FAMILY_6 && size == 16);
    if (!known || bits > 8 * size) {
      throw BinaryFormat.malformed(
          "invalid address in external \"" + type.displayName() + "\" value");
    }
    byte[] address = in.readBytes(size);
    if (type.kind() == TypeKind.CIDR
        && !Arrays.equals(address, NetworkAddresses.masked(address, bits))) {
      throw BinaryFormat.malformed("invalid external \"cidr\" value");
    }
    return NetworkAddresses.of(address, bits);
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    return to.kind() == TypeKind.CIDR ? NetworkAddresses.network((byte[]) value) : value;
  }
}
