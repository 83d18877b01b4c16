package io.massifdb.server.security;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLException;

/// The folder of `--certs`: `ca.crt`, `node.crt`, `node.key` (PEM, PKCS#8). On the RPC port both
/// sides present a certificate of the authority; SQL and HTTP clients need none.
public final class Certificates {
  private static final String ADMINISTRATOR = "client." + CertificateRoles.ADMINISTRATOR;

  private final Path directory;
  private final Credentials node;

  /// @throws IllegalArgumentException with the file and what is wrong with it
  public Certificates(Path directory) {
    requireDirectory(directory);
    this.directory = directory;
    this.node = Credentials.read(directory, "node");
  }

  /// For admin commands: presents `client.massif.crt` if the folder has it, or else the node's
  /// certificate.
  public static SslContext administrator(Path directory) {
    requireDirectory(directory);
    boolean own = Files.exists(directory.resolve(ADMINISTRATOR + ".crt"));
    if (!own && Files.notExists(directory.resolve("node.crt"))) {
      throw new IllegalArgumentException(
          "%s has neither %s.crt nor node.crt: make one with `massif cert create-client`"
              .formatted(directory, ADMINISTRATOR));
    }
    return client(directory, Credentials.read(directory, own ? ADMINISTRATOR : "node"));
  }

  private static void requireDirectory(Path directory) {
    if (Files.notExists(directory) || Files.isRegularFile(directory)) {
      throw new IllegalArgumentException(
          "--certs %s is no directory; `massif cert` makes one".formatted(directory));
    }
  }

  public Path directory() {
    return directory;
  }

  public Credentials node() {
    return node;
  }

  public SslContext rpcServer() {
    return build(
        directory, server().trustManager(node.authorities()).clientAuth(ClientAuth.REQUIRE));
  }

  public SslContext rpcClient() {
    return client(directory, node);
  }

  /// For SQL and HTTP clients.
  public SslContext sqlServer() {
    return build(directory, server());
  }

  /// Tells nodes from administrators and other clients.
  public CertificateRoles roles() {
    return new CertificateRoles(node.trust(), node.certificate());
  }

  private SslContextBuilder server() {
    return SslContextBuilder.forServer(node.key(), node.chain());
  }

  private static SslContext client(Path directory, Credentials own) {
    return build(
        directory,
        SslContextBuilder.forClient()
            .keyManager(own.key(), own.chain())
            .trustManager(own.authorities()));
  }

  private static SslContext build(Path directory, SslContextBuilder builder) {
    try {
      return builder.sslProvider(SslProvider.JDK).protocols("TLSv1.3", "TLSv1.2").build();
    } catch (SSLException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "certificates in " + directory + " cannot be used: " + e.getMessage(), e);
    }
  }
}
