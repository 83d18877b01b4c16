package io.massifdb.expression.function.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.memory.Headroom;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import org.bouncycastle.crypto.prng.FixedSecureRandom;
import org.bouncycastle.openpgp.PGPCompressedDataGenerator;
import org.bouncycastle.openpgp.PGPEncryptedDataGenerator;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPLiteralData;
import org.bouncycastle.openpgp.PGPLiteralDataGenerator;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.bc.BcPGPPublicKeyRing;
import org.bouncycastle.openpgp.operator.PGPKeyEncryptionMethodGenerator;
import org.bouncycastle.openpgp.operator.bc.BcPBEKeyEncryptionMethodGenerator;
import org.bouncycastle.openpgp.operator.bc.BcPGPDataEncryptorBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPGPDigestCalculatorProvider;
import org.bouncycastle.openpgp.operator.bc.BcPublicKeyKeyEncryptionMethodGenerator;

/// Makes one OpenPGP message.
final class PgpEncryption {
  private final PgpOptions options;
  private final EvaluationContext context;

  PgpEncryption(String options, EvaluationContext context) {
    this.options = PgpOptions.parse(options);
    this.context = context;
    if (this.options.number("s2k-mode", 3) != 3
        || this.options.given().containsKey("s2k-cipher-algo")) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "s2k-cipher-algo and an s2k-mode other than 3 are not supported");
    }
  }

  /// @param data a text or bytes
  /// @param key a password, or the bytes of a public key
  byte[] encrypt(Object data, Object key) {
    byte[] plain =
        data instanceof String text
            ? (options.isOn("convert-crlf") ? text.replace("\n", "\r\n") : text).getBytes(UTF_8)
            : (byte[]) data;
    Headroom.require(4L * plain.length);
    char format = data instanceof String ? options.isOn("unicode-mode") ? 'u' : 't' : 'b';
    try {
      PGPEncryptedDataGenerator generator =
          new PGPEncryptedDataGenerator(
              new BcPGPDataEncryptorBuilder(options.cipher())
                  .setWithIntegrityPacket(!options.isOn("disable-mdc"))
                  .setSecureRandom(random(128)));
      generator.setForceSessionKey(options.isOn("sess-key"));
      generator.addMethod(method(key));
      byte[] packets = packets(plain, format);
      ByteArrayOutputStream message = new ByteArrayOutputStream();
      try (OutputStream out = generator.open(message, packets.length)) {
        out.write(packets);
      }
      return message.toByteArray();
    } catch (IOException | PGPException | IllegalArgumentException _) {
      throw PgpDecryption.corrupt();
    }
  }

  /// Wraps `count` random bytes from the session in the form that the library takes.
  private FixedSecureRandom random(int count) {
    return new FixedSecureRandom(CryptoFunctions.random(count, context));
  }

  private PGPKeyEncryptionMethodGenerator method(Object key) throws IOException, PGPException {
    if (key instanceof String password) {
      return new BcPBEKeyEncryptionMethodGenerator(
              password.toCharArray(),
              new BcPGPDigestCalculatorProvider().get(options.digest()),
              options.countCode())
          .setSecureRandom(random(64));
    }
    return new BcPublicKeyKeyEncryptionMethodGenerator(
            subkey(new BcPGPPublicKeyRing((byte[]) key).getPublicKeys()))
        .setSecureRandom(random(16_384));
  }

  static PGPPublicKey subkey(Iterator<PGPPublicKey> keys) {
    while (keys.hasNext()) {
      PGPPublicKey key = keys.next();
      if (!key.isMasterKey() && key.isEncryptionKey()) {
        return key;
      }
    }
    throw new SqlException(CryptoFunctions.FAILED, "No encryption key found");
  }

  private byte[] packets(byte[] plain, char format) throws IOException, PGPException {
    ByteArrayOutputStream packets = new ByteArrayOutputStream();
    int level = options.number("compress-level", 6);
    try (OutputStream inner =
            options.isOn("compress-algo") && level > 0
                ? new PGPCompressedDataGenerator(options.number("compress-algo", 0), level)
                    .open(packets, new byte[4096])
                : packets;
        OutputStream literal =
            new PGPLiteralDataGenerator()
                .open(inner, format, "", plain.length, PGPLiteralData.NOW)) {
      literal.write(plain);
    }
    return packets.toByteArray();
  }
}
