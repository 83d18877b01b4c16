package io.massifdb.expression.function.crypto;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;

/// The artifact `embedded-light` comes without Bouncy Castle. A function asks here before it uses a
/// class of that library, so that the user learns what to add.
final class BouncyCastle {
  private static final boolean BCRYPT = has("crypto/generators/OpenBSDBCrypt");
  private static final boolean PGP = BCRYPT && has("bcpg/ArmoredOutputStream");

  private BouncyCastle() {}

  static void requireBcrypt() {
    if (!BCRYPT) {
      throw missing("Blowfish hashes", "bcprov-jdk18on");
    }
  }

  static void requirePgp() {
    if (!PGP) {
      throw missing("the PGP functions", "bcpg-jdk18on");
    }
  }

  private static boolean has(String type) {
    return BouncyCastle.class.getResource("/org/bouncycastle/" + type + ".class") != null;
  }

  private static SqlException missing(String functions, String artifact) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        functions + " need the dependency org.bouncycastle:" + artifact + " on the class path");
  }
}
