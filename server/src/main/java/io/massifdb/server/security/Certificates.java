package io.massifdb.server.security;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLException;

/// The folder of `--certs` at one moment: `ca.crt`, `node.crt`, `node.key` (PEM, PKCS#8) and
/// perhaps `ca.crl`. On the RPC port both sides present a certificate of the authority; SQL and
/// HTTP clients need none. Immutable; [NodeTls] holds the one that is in force.
public final class Certificates {
  private static final String ADMINISTRATOR = "client." + CertificateRoles.ADMINISTRATOR;

  private final Path directory;
  private final Credentials own;
  private final Trust trust;

  /// @throws IllegalArgumentException with the file and what is wrong with it
  public Certificates(Path directory) {
    this(directory, "node");
  }

  private Certificates(Path directory, String owner) {
    this(directory, Credentials.read(requireDirectory(directory), owner));
    own.requireNotRevoked(trust.revocations(), directory.resolve(owner + ".crt"));
  }

  private Certificates(Path directory, Credentials own) {
    this(directory, own, Revocations.in(directory, own.issuers()));
  }

  Certificates(Path directory, Credentials own, Revocations revocations) {
    this.directory = directory;
    this.own = own;
    this.trust = new Trust(own.authorities(), revocations);
  }

  /// For admin commands: presents `client.massif.crt` if the folder has it, or else the node's
  /// certificate.
  public static SslContext administrator(Path directory) {
    boolean own = Files.exists(requireDirectory(directory).resolve(ADMINISTRATOR + ".crt"));
    if (!own && Files.notExists(directory.resolve("node.crt"))) {
      throw new IllegalArgumentException(
          "%s has neither %s.crt nor node.crt: make one with `massif cert create-client`"
              .formatted(directory, ADMINISTRATOR));
    }
    return new Certificates(directory, own ? ADMINISTRATOR : "node").rpcClient();
  }

  private static Path requireDirectory(Path directory) {
    if (Files.notExists(directory) || Files.isRegularFile(directory)) {
      throw new IllegalArgumentException(
          "--certs %s is no directory; `massif cert` makes one".formatted(directory));
    }
    return directory;
  }

  public Path directory() {
    return directory;
  }

  public Credentials node() {
    return own;
  }

  Trust trust() {
    return trust;
  }

  public Revocations revocations() {
    return trust.revocations();
  }

  public boolean isRevoked() {
    return own.revokedAt(revocations()).isPresent();
  }

  SslContext rpcServer() {
    return build(server().trustManager(own.authorities()).clientAuth(ClientAuth.REQUIRE));
  }

  public SslContext rpcClient() {
    return build(
        SslContextBuilder.forClient()
            .keyManager(keys())
            .trustManager(new RevocationCheck(own.trust(), trust)));
  }

  /// For SQL and HTTP clients.
  SslContext sqlServer() {
    return build(server());
  }

  /// Tells nodes from administrators and other clients.
  CertificateRoles roles() {
    return new CertificateRoles(own.trust(), own.certificate());
  }

  /// A revoked certificate is not presented, since few SQL and HTTP clients would notice. Without
  /// one, every handshake fails.
  private SslContextBuilder server() {
    if (!isRevoked()) {
      return SslContextBuilder.forServer(keys());
    }
    try {
      KeyManagerFactory none =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      none.init(null, null);
      return SslContextBuilder.forServer(none);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the JDK has no key manager", e);
    }
  }

  /// The key passes through a key store that never leaves the memory and has no password. Netty's
  /// own would still derive a key from that in 10,000 rounds, twice for each context.
  private KeyManagerFactory keys() {
    char[] password = new char[0];
    var oneRound = new PBEParameterSpec(new byte[16], 1, new IvParameterSpec(new byte[16]));
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setEntry(
          "key",
          new KeyStore.PrivateKeyEntry(own.key(), own.chain().toArray(X509Certificate[]::new)),
          new KeyStore.PasswordProtection(password, "PBEWithHmacSHA256AndAES_256", oneRound));
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, password);
      return keys;
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      throw unusable(e);
    }
  }

  private SslContext build(SslContextBuilder builder) {
    try {
      return builder.sslProvider(SslProvider.JDK).protocols("TLSv1.3", "TLSv1.2").build();
    } catch (SSLException | IllegalArgumentException e) {
      throw unusable(e);
    }
  }

  private IllegalArgumentException unusable(Exception cause) {
    return new IllegalArgumentException(
        "certificates in " + directory + " cannot be used: " + cause.getMessage(), cause);
  }
}
