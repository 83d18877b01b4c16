package io.massifdb.server.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.massifdb.server.seam.FileFailures;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads certificates, keys and revocation lists. A file may also hold comments and other blocks,
/// and a block need not begin a line, as behind a byte order mark. Each failure is an
/// [IllegalArgumentException] that names the file and the cause.
public final class PemFiles {
  private static final Pattern CERTIFICATE =
      Pattern.compile("-+BEGIN\\s[^-]*CERTIFICATE[^-]*-+([A-Za-z0-9+/=\\s]+)-+END");
  private static final Pattern LIST =
      Pattern.compile("-+BEGIN\\s+X509 CRL-+([A-Za-z0-9+/=\\s]+)-+END");
  private static final Pattern BEGIN = Pattern.compile("--BEGIN\\s");
  private static final Pattern END = Pattern.compile("--END\\s[^-]*-");
  private static final Pattern KEY =
      Pattern.compile("-+BEGIN\\s+([A-Z]*)\\s*PRIVATE\\s+KEY-+([^-]*)");
  private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA", "RSASSA-PSS", "DSA");

  private PemFiles() {}

  /// At least one, in the order of the file.
  public static List<X509Certificate> certificates(Path file) {
    List<X509Certificate> certificates = new ArrayList<>();
    Matcher block = CERTIFICATE.matcher(text(file));
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      while (block.find()) {
        byte[] der = Base64.getMimeDecoder().decode(block.group(1));
        certificates.add(
            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der)));
      }
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          file + " holds a damaged certificate: " + e.getMessage(), e);
    }
    if (certificates.isEmpty()) {
      throw new IllegalArgumentException(file + " holds no certificate in PEM format");
    }
    return List.copyOf(certificates);
  }

  /// At least one, from PEM blocks or from a file in DER.
  static List<X509CRL> revocationLists(Path file) {
    String text = text(file);
    List<X509CRL> lists = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (Matcher block = LIST.matcher(text); block.find(); ) {
        byte[] der = Base64.getMimeDecoder().decode(block.group(1));
        lists.add((X509CRL) factory.generateCRL(new ByteArrayInputStream(der)));
      }
      if (lists.isEmpty()) {
        return List.of(
            (X509CRL) factory.generateCRL(new ByteArrayInputStream(text.getBytes(ISO_8859_1))));
      }
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          file + " holds no whole revocation list: " + e.getMessage(), e);
    }
    requireWhole(file, text);
    if (lists.size() != text.split("BEGIN X509 CRL", -1).length - 1) {
      throw new IllegalArgumentException(file + " holds a damaged revocation list");
    }
    return List.copyOf(lists);
  }

  /// The blocks of a file that ends within a later one would be read as if they were all.
  static void requireWhole(Path file) {
    requireWhole(file, text(file));
  }

  private static void requireWhole(Path file, String text) {
    if (BEGIN.matcher(text).results().count() != END.matcher(text).results().count()) {
      throw new IllegalArgumentException(file + " is cut short: a PEM block has no end");
    }
  }

  public static String encode(X509Certificate certificate) throws GeneralSecurityException {
    return encode("CERTIFICATE", certificate.getEncoded());
  }

  public static String encode(X509CRL list) throws GeneralSecurityException {
    return encode("X509 CRL", list.getEncoded());
  }

  public static String encode(PrivateKey key) {
    return encode("PRIVATE KEY", key.getEncoded());
  }

  private static String encode(String label, byte[] der) {
    String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, body, label);
  }

  /// The key in `file`, which must be that of the first certificate in `owner`.
  public static PrivateKey keyOf(Path owner, Path file) {
    PrivateKey key = key(file);
    if (!isPair(key, certificates(owner).getFirst().getPublicKey())) {
      throw new IllegalArgumentException(file + " is not the key of " + owner);
    }
    return key;
  }

  public static PrivateKey key(Path file) {
    Matcher block = KEY.matcher(text(file));
    if (!block.find()) {
      throw new IllegalArgumentException(file + " holds no private key in PEM format");
    }
    if (!block.group(1).isEmpty()) {
      throw new IllegalArgumentException(
          "%s is %s: convert it with `openssl pkcs8 -topk8 -nocrypt -in %s`"
              .formatted(
                  file, block.group(1).equals("ENCRYPTED") ? "encrypted" : "not PKCS#8", file));
    }
    for (String algorithm : ALGORITHMS) {
      try {
        byte[] der = Base64.getMimeDecoder().decode(block.group(2));
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
      } catch (GeneralSecurityException | IllegalArgumentException _) {
        // The key is damaged or uses another algorithm.
      }
    }
    throw new IllegalArgumentException(file + " holds a damaged private key");
  }

  public static boolean isPair(PrivateKey secret, PublicKey open) {
    if (secret instanceof RSAPrivateKey rsa && open instanceof RSAPublicKey other) {
      return rsa.getModulus().equals(other.getModulus());
    }
    try {
      Signature signature = Signature.getInstance(signatureAlgorithm(secret));
      signature.initSign(secret);
      signature.update(open.getEncoded());
      byte[] signed = signature.sign();
      signature.initVerify(open);
      signature.update(open.getEncoded());
      return signature.verify(signed);
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  public static String signatureAlgorithm(PrivateKey key) {
    return switch (key.getAlgorithm()) {
      case "EC" -> "SHA256withECDSA";
      case "EdDSA" -> ((EdECKey) key).getParams().getName();
      case "DSA" -> "SHA256withDSA";
      default -> "SHA256withRSA";
    };
  }

  private static String text(Path file) {
    try {
      return Files.readString(file, ISO_8859_1);
    } catch (IOException e) {
      throw new IllegalArgumentException(file + " cannot be read: " + FileFailures.reason(e), e);
    }
  }
}
