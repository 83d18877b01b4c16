package io.massifdb.kvapi.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

class FileKeyTest {
  /// The keys have equal headers, so they take turns with one cipher.
  @Test
  void anyPartIsThatOfOneStreamFromCounterZero() throws GeneralSecurityException {
    Random random = new Random(1);
    byte[] plain = new byte[20_000];
    random.nextBytes(plain);
    for (int round = 0; round < 300; round++) {
      byte[] secret = new byte[WrappingKey.BYTES];
      secret[0] = (byte) random.nextInt(2);
      Cipher whole = Cipher.getInstance("AES/CTR/NoPadding");
      whole.init(
          Cipher.ENCRYPT_MODE, new SecretKeySpec(secret, "AES"), new IvParameterSpec(new byte[16]));
      int from = random.nextInt(10_000);
      int length = random.nextInt(round % 2 == 0 ? 20 : 10_000);
      byte[] expected = plain.clone();
      System.arraycopy(whole.doFinal(plain), from, expected, from, length);

      byte[] actual = plain.clone();
      new FileKey(new byte[KeyRing.HEADER_BYTES], secret).apply(from, actual, from, length);

      assertThat(Arrays.mismatch(actual, expected)).as("%d from %d", length, from).isEqualTo(-1);
    }
  }
}
