package io.massifdb.jdbc;

import java.util.Base64;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/// An XA id as the name of a prepared transaction. The form is PgJDBC's, so that either driver can
/// recover the other's branches.
final class GlobalId implements Xid {
  private final int format;
  private final byte[] global;
  private final byte[] branch;

  private GlobalId(int format, byte[] global, byte[] branch) {
    this.format = format;
    this.global = global;
    this.branch = branch;
  }

  /// The name has no character that needs quoting in a string literal.
  static String nameOf(Xid xid) {
    Base64.Encoder base64 = Base64.getEncoder();
    return xid.getFormatId()
        + "_"
        + base64.encodeToString(xid.getGlobalTransactionId())
        + "_"
        + base64.encodeToString(xid.getBranchQualifier());
  }

  /// Returns null for a transaction that no transaction manager has named.
  static @Nullable Xid parse(String name) {
    String[] parts = name.split("_", -1);
    if (parts.length != 3) {
      return null;
    }
    try {
      Xid xid =
          new GlobalId(
              Integer.parseInt(parts[0]),
              Base64.getDecoder().decode(parts[1]),
              Base64.getDecoder().decode(parts[2]));
      return nameOf(xid).equals(name) ? xid : null;
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  @Override
  public int getFormatId() {
    return format;
  }

  @Override
  public byte[] getGlobalTransactionId() {
    return global.clone();
  }

  @Override
  public byte[] getBranchQualifier() {
    return branch.clone();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Xid xid && nameOf(xid).equals(toString());
  }

  @Override
  public int hashCode() {
    return toString().hashCode();
  }

  @Override
  public String toString() {
    return nameOf(this);
  }
}
