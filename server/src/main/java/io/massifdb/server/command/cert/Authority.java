package io.massifdb.server.command.cert;

import io.massifdb.server.security.Credentials;
import io.massifdb.server.security.PemFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CRLConverter;
import org.bouncycastle.cert.jcajce.JcaX509CRLHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/// A certificate authority. The keys that it makes are ECDSA on P-256, and are the JDK's.
record Authority(X509Certificate certificate, PrivateKey key) {
  /// Tolerates clocks that are behind by this much.
  private static final Duration BACKDATING = Duration.ofHours(1);

  private static final int COMMON_NAME_MAX = 64;
  private static final SecureRandom RANDOM = new SecureRandom();

  record Issued(X509Certificate certificate, PrivateKey key) {}

  static Issued create(Instant until) throws GeneralSecurityException, IOException {
    KeyPair pair = newKey();
    // With a name of its own, no TLS library takes one cluster's authority for another's.
    X500Name name = name("MassifDB CA " + HexFormat.of().toHexDigits(RANDOM.nextInt()));
    X509v3CertificateBuilder draft =
        draft(name, name, pair, until)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
            .addExtension(
                Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
    return new Issued(sign(draft, pair.getPrivate()), pair.getPrivate());
  }

  Issued node(List<String> hosts, Instant until) throws GeneralSecurityException, IOException {
    KeyPair pair = newKey();
    // Before version 15, libpq looks for an IP address in the common name only.
    String first = hosts.getFirst();
    GeneralName[] names = hosts.stream().map(Authority::host).toArray(GeneralName[]::new);
    X509v3CertificateBuilder draft =
        leaf(
                first.length() > COMMON_NAME_MAX ? "node" : first,
                pair,
                until,
                KeyPurposeId.id_kp_serverAuth,
                KeyPurposeId.id_kp_clientAuth)
            .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
    return new Issued(sign(draft, key), pair.getPrivate());
  }

  /// Valid for a client only, so that its name cannot make it a node.
  Issued client(String user, Instant until) throws GeneralSecurityException, IOException {
    KeyPair pair = newKey();
    return new Issued(
        sign(leaf(user, pair, until, KeyPurposeId.id_kp_clientAuth), key), pair.getPrivate());
  }

  /// Returns a certificate with a new key, and the subject, names and purposes of `earlier`.
  Issued renewal(X509Certificate earlier, Instant until)
      throws GeneralSecurityException, IOException {
    KeyPair pair = newKey();
    JcaX509CertificateHolder model = new JcaX509CertificateHolder(earlier);
    X509v3CertificateBuilder draft = leaf(model.getSubject(), pair, until);
    for (var kind : List.of(Extension.extendedKeyUsage, Extension.subjectAlternativeName)) {
      if (model.getExtension(kind) != null) {
        draft.addExtension(model.getExtension(kind));
      }
    }
    return new Issued(sign(draft, key), pair.getPrivate());
  }

  /// Returns a list with the entries of `earlier` and those for `serials`. It is valid as long as
  /// the authority, since OpenSSL refuses all certificates once a list has expired.
  X509CRL revocationList(List<X509CRL> earlier, List<BigInteger> serials)
      throws GeneralSecurityException, IOException {
    Instant now = Instant.now();
    var draft = new JcaX509v2CRLBuilder(certificate, Date.from(now.minus(BACKDATING)));
    draft.setNextUpdate(certificate.getNotAfter());
    BigInteger number = BigInteger.ZERO;
    for (X509CRL list : earlier) {
      JcaX509CRLHolder holder = new JcaX509CRLHolder(list);
      draft.addCRL(holder);
      Extension counter = holder.getExtension(Extension.cRLNumber);
      if (counter != null) {
        number = number.max(CRLNumber.getInstance(counter.getParsedValue()).getCRLNumber());
      }
    }
    serials.forEach(serial -> draft.addCRLEntry(serial, Date.from(now), CRLReason.unspecified));
    draft.addExtension(Extension.cRLNumber, false, new CRLNumber(number.add(BigInteger.ONE)));
    AuthorityKeyIdentifier id = keyIdentifier();
    if (id != null) {
      draft.addExtension(Extension.authorityKeyIdentifier, false, id);
    }
    return new JcaX509CRLConverter().getCRL(draft.build(signer(key)));
  }

  private X509v3CertificateBuilder leaf(
      String subject, KeyPair pair, Instant until, KeyPurposeId... purposes)
      throws GeneralSecurityException, IOException {
    return leaf(name(subject), pair, until)
        .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
  }

  private X509v3CertificateBuilder leaf(X500Name subject, KeyPair pair, Instant until)
      throws GeneralSecurityException, IOException {
    X509v3CertificateBuilder draft =
        draft(new JcaX509CertificateHolder(certificate).getSubject(), subject, pair, until)
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    AuthorityKeyIdentifier id = keyIdentifier();
    return id == null ? draft : draft.addExtension(Extension.authorityKeyIdentifier, false, id);
  }

  private @Nullable AuthorityKeyIdentifier keyIdentifier() throws GeneralSecurityException {
    SubjectKeyIdentifier id =
        SubjectKeyIdentifier.fromExtensions(
            new JcaX509CertificateHolder(certificate).getExtensions());
    return id == null ? null : new AuthorityKeyIdentifier(id.getKeyIdentifier());
  }

  private static X509v3CertificateBuilder draft(
      X500Name issuer, X500Name subject, KeyPair pair, Instant until)
      throws GeneralSecurityException, IOException {
    return new JcaX509v3CertificateBuilder(
            issuer,
            new BigInteger(127, RANDOM).setBit(127),
            Date.from(Instant.now().minus(BACKDATING)),
            Date.from(until),
            subject,
            pair.getPublic())
        .addExtension(
            Extension.subjectKeyIdentifier,
            false,
            new JcaX509ExtensionUtils().createSubjectKeyIdentifier(pair.getPublic()));
  }

  private static X509Certificate sign(X509v3CertificateBuilder draft, PrivateKey key)
      throws GeneralSecurityException {
    return new JcaX509CertificateConverter().getCertificate(draft.build(signer(key)));
  }

  private static ContentSigner signer(PrivateKey key) throws GeneralSecurityException {
    try {
      return new JcaContentSignerBuilder(PemFiles.signatureAlgorithm(key)).build(key);
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException("the authority's key cannot sign: " + e.getMessage(), e);
    }
  }

  private static X500Name name(String commonName) {
    return new X500NameBuilder().addRDN(BCStyle.CN, commonName).build();
  }

  private static GeneralName host(String host) {
    return new GeneralName(
        Credentials.isAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
  }

  private static KeyPair newKey() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
    return generator.generateKeyPair();
  }
}
