package io.massifdb.pgwire.auth;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Checks the password of one connection. The server implements this port.
public interface Authenticator {
  /// The role's stored password: a SCRAM verifier or an MD5 hash.
  Optional<String> verifier(String user);

  /// The salt shown for a user without a verifier: always the same, and not predictable.
  byte[] mockSalt(String user);

  /// The `tls-server-end-point` data of RFC 5929; null when the connection has none.
  byte @Nullable [] channelBinding();

  /// Checks the client's proof, and waits first if earlier attempts failed.
  ///
  /// @throws io.massifdb.expression.SqlException 28P01 when the proof is wrong or the password has
  ///   expired
  void verify(String user, BooleanSupplier proof);
}
