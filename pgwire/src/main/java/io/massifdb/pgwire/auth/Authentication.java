package io.massifdb.pgwire.auth;

/// How a connection's user was authenticated. The session derives its rights from this alone.
public sealed interface Authentication {
  /// The server asks for no proof. The user still needs a role with LOGIN.
  record Trust() implements Authentication {}

  /// The server itself works in the role's name. The role needs neither LOGIN nor CONNECT.
  record Internal() implements Authentication {}

  /// The client proved that it knows the password behind this stored verifier. The verifier is
  /// salted, so it also tells a role from a later one of the same name.
  record Password(String verifier) implements Authentication {}
}
