package io.massifdb.server.login;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Locale;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/// The channel binding `tls-server-end-point` of RFC 5929.
public final class ChannelBinding {
  private ChannelBinding() {}

  /// The hash of the server's certificate; null when the name of its signature algorithm gives no
  /// hash function (Ed25519, RSASSA-PSS), since clients then fail or disagree.
  public static byte @Nullable [] of(SSLSession session) {
    Certificate[] chain = session.getLocalCertificates();
    if (chain == null || chain.length == 0 || !(chain[0] instanceof X509Certificate certificate)) {
      return null;
    }
    String algorithm =
        switch (certificate.getSigAlgName().toUpperCase(Locale.ROOT).split("WITH")[0]) {
          case "MD5", "SHA1", "SHA256" -> "SHA-256";
          case "SHA224" -> "SHA-224";
          case "SHA384" -> "SHA-384";
          case "SHA512" -> "SHA-512";
          default -> null;
        };
    try {
      return algorithm == null
          ? null
          : MessageDigest.getInstance(algorithm).digest(certificate.getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the node's certificate cannot be hashed", e);
    }
  }
}
