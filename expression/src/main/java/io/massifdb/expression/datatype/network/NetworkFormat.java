package io.massifdb.expression.datatype.network;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.NetworkAddresses;
import java.util.Arrays;

/// The binary wire form of `inet` and `cidr`: family, bits, whether it is a cidr, the number of the
/// address's bytes, and these.
public final class NetworkFormat {
  private static final int FAMILY_4 = 2;
  private static final int FAMILY_6 = 3;

  private NetworkFormat() {}

  public static void write(ByteWriter out, byte[] datum, SqlType type) {
    byte[] address = NetworkAddresses.address(datum);
    out.writeByte(address.length == 4 ? FAMILY_4 : FAMILY_6);
    out.writeByte(NetworkAddresses.bits(datum));
    out.writeByte(type.kind() == TypeKind.CIDR ? 1 : 0);
    out.writeByte(address.length);
    out.writeBytes(address);
  }

  /// Throws 22P03.
  public static byte[] read(ByteReader in, SqlType type) {
    int family = in.readByte();
    int bits = in.readByte() & 0xff;
    in.readByte();
    int size = in.readByte();
    boolean known = (family == FAMILY_4 && size == 4) || (family == FAMILY_6 && size == 16);
    if (!known || bits > 8 * size) {
      throw invalid("invalid address in external \"" + type.displayName() + "\" value");
    }
    byte[] address = in.readBytes(size);
    if (type.kind() == TypeKind.CIDR
        && !Arrays.equals(address, NetworkAddresses.masked(address, bits))) {
      throw invalid("invalid external \"cidr\" value");
    }
    return NetworkAddresses.of(address, bits);
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_BINARY_REPRESENTATION, message);
  }
}
