package io.massifdb.expression.function.crypto;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.kvapi.admission.Work;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.bouncycastle.openpgp.PGPCompressedData;
import org.bouncycastle.openpgp.PGPEncryptedData;
import org.bouncycastle.openpgp.PGPEncryptedDataList;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPKeyPair;
import org.bouncycastle.openpgp.PGPKeyRing;
import org.bouncycastle.openpgp.PGPLiteralData;
import org.bouncycastle.openpgp.PGPPBEEncryptedData;
import org.bouncycastle.openpgp.PGPPrivateKey;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPPublicKeyEncryptedData;
import org.bouncycastle.openpgp.PGPSecretKeyRing;
import org.bouncycastle.openpgp.bc.BcPGPObjectFactory;
import org.bouncycastle.openpgp.bc.BcPGPSecretKeyRing;
import org.bouncycastle.openpgp.operator.bc.BcPBEDataDecryptorFactory;
import org.bouncycastle.openpgp.operator.bc.BcPBESecretKeyDecryptorBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPGPDigestCalculatorProvider;
import org.bouncycastle.openpgp.operator.bc.BcPublicKeyDataDecryptorFactory;
import org.jspecify.annotations.Nullable;

/// Reads OpenPGP messages. The library reports damaged packets by unchecked exceptions too.
final class PgpDecryption {
  private static final int CHUNK_BYTES = 1 << 16;
  private static final int BYTES_MAX = 1 << 30;

  private PgpDecryption() {}

  /// @param secretKey null if the password is the key
  static Object decrypt(
      byte[] message,
      byte @Nullable [] secretKey,
      String password,
      String options,
      boolean asText) {
    boolean convertsLines = PgpOptions.parse(options).isOn("convert-crlf");
    try {
      PGPEncryptedData data =
          ((PGPEncryptedDataList) new BcPGPObjectFactory(message).nextObject()).get(0);
      Object packet =
          new BcPGPObjectFactory(opened(data, secretKey, password.toCharArray())).nextObject();
      if (packet instanceof PGPCompressedData compressed) {
        packet = new BcPGPObjectFactory(compressed.getDataStream()).nextObject();
      }
      PGPLiteralData literal = (PGPLiteralData) packet;
      byte[] plain = read(literal.getInputStream());
      if (data.isIntegrityProtected() && !data.verify()) {
        throw corrupt();
      }
      if (!asText) {
        return plain;
      }
      if (literal.getFormat() == 'b') {
        throw new SqlException(CryptoFunctions.FAILED, "Not text data");
      }
      String text = TextEncoding.UTF8.decode(plain);
      return convertsLines ? text.replace("\r\n", "\n") : text;
    } catch (IOException | PGPException | RuntimeException e) {
      Work.checkpoint();
      throw e instanceof SqlException own ? own : corrupt();
    }
  }

  private static InputStream opened(
      PGPEncryptedData data, byte @Nullable [] secretKey, char[] password)
      throws IOException, PGPException {
    BcPGPDigestCalculatorProvider digests = new BcPGPDigestCalculatorProvider();
    if (secretKey == null) {
      return ((PGPPBEEncryptedData) data)
          .getDataStream(new BcPBEDataDecryptorFactory(password, digests));
    }
    PGPSecretKeyRing ring = new BcPGPSecretKeyRing(secretKey);
    PGPPublicKey subkey = PgpEncryption.subkey(ring.getPublicKeys());
    PGPPrivateKey key =
        ring.getSecretKey(subkey.getKeyID())
            .extractPrivateKey(new BcPBESecretKeyDecryptorBuilder(digests).build(password));
    return ((PGPPublicKeyEncryptedData) data)
        .getDataStream(new BcPublicKeyDataDecryptorFactory(new PGPKeyPair(subkey, key)));
  }

  /// Reads with a size limit, because a small message can decompress to any size.
  private static byte[] read(InputStream in) throws IOException {
    ByteArrayOutputStream plain = new ByteArrayOutputStream();
    for (byte[] chunk = in.readNBytes(CHUNK_BYTES);
        chunk.length > 0;
        chunk = in.readNBytes(CHUNK_BYTES)) {
      if (plain.size() >= BYTES_MAX) {
        throw new SqlException(
            SqlState.PROGRAM_LIMIT_EXCEEDED, "the decrypted message is too large");
      }
      Headroom.require(3L * plain.size());
      Work.checkpoint();
      plain.writeBytes(chunk);
    }
    return plain.toByteArray();
  }

  /// Returns the id of a key, or of the key that a message was encrypted for.
  static String keyId(byte[] bytes) {
    try {
      Object first = new BcPGPObjectFactory(bytes).nextObject();
      if (first instanceof PGPKeyRing ring) {
        return "%016X".formatted(PgpEncryption.subkey(ring.getPublicKeys()).getKeyID());
      }
      if (((PGPEncryptedDataList) first).get(0) instanceof PGPPublicKeyEncryptedData data) {
        long id = data.getKeyIdentifier().getKeyId();
        return id == 0 ? "ANYKEY" : "%016X".formatted(id);
      }
      return "SYMKEY";
    } catch (IOException | RuntimeException e) {
      throw e instanceof SqlException own ? own : corrupt();
    }
  }

  static SqlException corrupt() {
    return new SqlException(CryptoFunctions.FAILED, "Wrong key or corrupt data");
  }
}
