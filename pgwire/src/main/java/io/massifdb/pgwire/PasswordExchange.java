package io.massifdb.pgwire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.pgwire.auth.Authentication;
import io.massifdb.pgwire.auth.Authenticator;
import io.massifdb.pgwire.auth.Md5Password;
import io.massifdb.pgwire.auth.ScramExchange;
import io.massifdb.pgwire.auth.ScramVerifier;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// The messages by which a client proves its password: SCRAM, or MD5 for a role with such a hash.
public final class PasswordExchange {
  private final String user;
  private final Authenticator authenticator;
  private final MessageWriter writer;

  /// Empty for a user without a password.
  private final String stored;

  private final byte[] nonce;

  /// Null for MD5.
  private final @Nullable ScramExchange scram;

  private boolean challenged;

  /// Writes the request for a password.
  public PasswordExchange(
      String user, Authenticator authenticator, IntFunction<byte[]> random, MessageWriter writer) {
    this.user = user;
    this.authenticator = authenticator;
    this.writer = writer;
    this.stored = authenticator.verifier(user).orElse("");
    if (Md5Password.isHash(stored)) {
      nonce = random.apply(4);
      scram = null;
      writer.authenticationMd5(nonce);
    } else {
      // Built for every user, so that neither timing nor an error reveals which users exist.
      ScramVerifier mock = ScramVerifier.mock(authenticator.mockSalt(user));
      ScramVerifier verifier = ScramVerifier.parse(stored).orElse(null);
      nonce = random.apply(18);
      scram =
          new ScramExchange(
              verifier == null ? mock : verifier,
              verifier != null,
              Base64.getEncoder().encodeToString(nonce),
              authenticator.channelBinding());
      writer.authenticationSasl(scram.mechanisms());
    }
  }

  /// Takes a password message; null while the client has more to send.
  public @Nullable Authentication receive(byte[] content) {
    if (scram == null) {
      authenticator.verify(
          user, () -> MessageDigest.isEqual(Md5Password.response(stored, nonce), content));
    } else if (!challenged) {
      challenged = true;
      writer.authenticationSaslContinue(challenge(scram, content).getBytes(UTF_8));
      return null;
    } else {
      String serverFinal = scram.last(utf8(content, 0, content.length)).orElse("");
      authenticator.verify(user, () -> !serverFinal.isEmpty());
      writer.authenticationSaslFinal(serverFinal.getBytes(UTF_8));
    }
    return new Authentication.Password(stored);
  }

  /// The content is the mechanism, a zero byte, a length and the client-first message.
  private static String challenge(ScramExchange scram, byte[] content) {
    int zero = 0;
    while (zero < content.length && content[zero] != 0) {
      zero++;
    }
    String mechanism = utf8(content, 0, zero);
    if (!scram.mechanisms().contains(mechanism) || content.length < zero + 5) {
      throw new SqlException(
          SqlState.PROTOCOL_VIOLATION, "client selected an invalid SASL authentication mechanism");
    }
    return scram.first(mechanism, utf8(content, zero + 5, content.length));
  }

  private static String utf8(byte[] content, int from, int to) {
    try {
      return UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(Arrays.copyOfRange(content, from, to)))
          .toString();
    } catch (CharacterCodingException _) {
      throw new SqlException(SqlState.PROTOCOL_VIOLATION, "malformed SASL message");
    }
  }
}
