package io.massifdb.pgwire.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.io.ByteArrayOutputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The server's side of one SCRAM-SHA-256 exchange, with or without channel binding: client-first,
/// server-first, client-final, server-final. Pure. A user without a verifier goes through the same
/// messages with a mock one and fails at the end.
public final class ScramExchange {
  static final String MECHANISM = "SCRAM-SHA-256";
  static final String BOUND_MECHANISM = "SCRAM-SHA-256-PLUS";

  private final ScramVerifier verifier;
  private final boolean known;
  private final String serverNonce;
  private final byte @Nullable [] channelBinding;
  private String clientFirstBare = "";
  private String serverFirst = "";
  private String nonce = "";

  /// The required value of the attribute `c` in the client-final message.
  private String expectedBinding = "";

  /// @param known false when the user does not exist or has no password
  /// @param serverNonce printable random text without comma
  /// @param channelBinding null when the connection has none
  public ScramExchange(
      ScramVerifier verifier, boolean known, String serverNonce, byte @Nullable [] channelBinding) {
    this.verifier = verifier;
    this.known = known;
    this.serverNonce = serverNonce;
    this.channelBinding = channelBinding;
  }

  /// The mechanisms that the server offers, best first.
  public List<String> mechanisms() {
    return channelBinding == null ? List.of(MECHANISM) : List.of(BOUND_MECHANISM, MECHANISM);
  }

  /// Takes the client-first message, gives the server-first message.
  public String first(String mechanism, String clientFirst) {
    String[] parts = clientFirst.split(",", 3);
    if (parts.length < 3) {
      throw malformed();
    }
    ByteArrayOutputStream binding = new ByteArrayOutputStream();
    binding.writeBytes((parts[0] + "," + parts[1] + ",").getBytes(UTF_8));
    binding.writeBytes(bindingData(mechanism, parts[0]));
    expectedBinding = Base64.getEncoder().encodeToString(binding.toByteArray());
    clientFirstBare = parts[2];
    String clientNonce = attributes(clientFirstBare).get('r');
    if (clientNonce == null || clientNonce.isEmpty()) {
      throw malformed();
    }
    nonce = clientNonce + serverNonce;
    serverFirst =
        "r=%s,s=%s,i=%d"
            .formatted(
                nonce, Base64.getEncoder().encodeToString(verifier.salt()), verifier.iterations());
    return serverFirst;
  }

  private byte[] bindingData(String mechanism, String flag) {
    if (mechanism.equals(BOUND_MECHANISM)) {
      if (channelBinding == null || !flag.equals("p=tls-server-end-point")) {
        throw malformed();
      }
      return channelBinding;
    }
    if (flag.equals("y") && channelBinding != null) {
      // The client did not see our offer of channel binding, so an intermediary removed it.
      throw new SqlException(
          SqlState.INVALID_AUTHORIZATION_SPECIFICATION, "SCRAM channel binding negotiation error");
    }
    if (!flag.equals("n") && !flag.equals("y")) {
      throw malformed();
    }
    return new byte[0];
  }

  /// Takes the client-final message, gives the server-final message if the proof is right.
  public Optional<String> last(String clientFinal) {
    Map<Character, String> attributes = attributes(clientFinal);
    int proofAt = clientFinal.lastIndexOf(",p=");
    String proof = attributes.get('p');
    if (proofAt < 0 || proof == null || !nonce.equals(attributes.get('r'))) {
      throw malformed();
    }
    if (!expectedBinding.equals(attributes.get('c'))) {
      throw new SqlException(
          SqlState.INVALID_AUTHORIZATION_SPECIFICATION, "SCRAM channel binding check failed");
    }
    String message = clientFirstBare + "," + serverFirst + "," + clientFinal.substring(0, proofAt);
    byte[] signature = ScramVerifier.hmac(verifier.storedKey(), message.getBytes(UTF_8));
    byte[] clientKey = decode(proof);
    if (clientKey.length != signature.length) {
      throw malformed();
    }
    for (int i = 0; i < clientKey.length; i++) {
      clientKey[i] ^= signature[i];
    }
    boolean right = MessageDigest.isEqual(ScramVerifier.sha256(clientKey), verifier.storedKey());
    byte[] answer = ScramVerifier.hmac(verifier.serverKey(), message.getBytes(UTF_8));
    return right && known
        ? Optional.of("v=" + Base64.getEncoder().encodeToString(answer))
        : Optional.empty();
  }

  private static Map<Character, String> attributes(String message) {
    Map<Character, String> attributes = new LinkedHashMap<>();
    for (String part : message.split(",")) {
      if (part.length() < 2 || part.charAt(1) != '=') {
        throw malformed();
      }
      attributes.put(part.charAt(0), part.substring(2));
    }
    return attributes;
  }

  private static byte[] decode(String text) {
    try {
      return Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException _) {
      throw malformed();
    }
  }

  private static SqlException malformed() {
    return new SqlException(SqlState.PROTOCOL_VIOLATION, "malformed SCRAM message");
  }
}
