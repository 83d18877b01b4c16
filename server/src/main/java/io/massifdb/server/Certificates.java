package io.massifdb.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.massifdb.server.security.CertificateRoles;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The folder of {@code --certs}: {@code ca.crt}, {@code node.crt}, {@code node.key} (PEM, PKCS#8).
 * On the RPC port both sides present a certificate of the authority; SQL and HTTP clients need
 * none.
 */
public record Certificates(Path directory) {
  private static final String ADMINISTRATOR = "client." + CertificateRoles.ADMINISTRATOR;
  private static final Pattern PEM =
      Pattern.compile("-+BEGIN\\s[^-]*CERTIFICATE[^-]*-+([A-Za-z0-9+/=\\s]+)-+END");

  public Certificates {
    requireReadable(directory, "node");
  }

  /**
   * For admin commands: presents {@code client.massif.crt} if the folder has it, or else the node's
   * certificate.
   */
  public static SslContext administrator(Path directory) {
    boolean own = Files.exists(directory.resolve(ADMINISTRATOR + ".crt"));
    if (!own && !Files.exists(directory.resolve("node.crt"))) {
      throw new IllegalArgumentException(
          directory + " has neither " + ADMINISTRATOR + ".crt nor node.crt");
    }
    String name = own ? ADMINISTRATOR : "node";
    requireReadable(directory, name);
    return client(directory, name);
  }

  /** For the listening side between nodes. */
  public SslContext rpcServer() {
    return build(
        directory,
        SslContextBuilder.forServer(file("node.crt"), file("node.key"))
            .trustManager(file("ca.crt"))
            .clientAuth(ClientAuth.REQUIRE));
  }

  /** For the connecting side between nodes. */
  public SslContext rpcClient() {
    return client(directory, "node");
  }

  /** For SQL and HTTP clients. */
  public SslContext sqlServer() {
    return build(directory, SslContextBuilder.forServer(file("node.crt"), file("node.key")));
  }

  /** Tells nodes from administrators and other clients. */
  public CertificateRoles roles() {
    try {
      KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
      authorities.load(null, null);
      for (X509Certificate authority : read("ca.crt")) {
        authorities.setCertificateEntry("ca" + authorities.size(), authority);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(authorities);
      return new CertificateRoles(
          (X509TrustManager) trust.getTrustManagers()[0], read("node.crt").getFirst());
    } catch (GeneralSecurityException | IOException e) {
      throw unusable(directory, e);
    }
  }

  /** As tolerant as Netty's reader: a file may also hold comments and keys. */
  private List<X509Certificate> read(String name) throws GeneralSecurityException, IOException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<X509Certificate> certificates = new ArrayList<>();
    Matcher block = PEM.matcher(Files.readString(directory.resolve(name), ISO_8859_1));
    while (block.find()) {
      InputStream der = new ByteArrayInputStream(Base64.getMimeDecoder().decode(block.group(1)));
      certificates.add((X509Certificate) factory.generateCertificate(der));
    }
    if (certificates.isEmpty()) {
      throw new IOException(name + " holds no certificate");
    }
    return certificates;
  }

  private static void requireReadable(Path directory, String owner) {
    for (String name : List.of("ca.crt", owner + ".crt", owner + ".key")) {
      if (!Files.isReadable(directory.resolve(name))) {
        throw new IllegalArgumentException(directory.resolve(name) + " cannot be read");
      }
    }
  }

  private static SslContext client(Path directory, String owner) {
    return build(
        directory,
        SslContextBuilder.forClient()
            .keyManager(
                directory.resolve(owner + ".crt").toFile(),
                directory.resolve(owner + ".key").toFile())
            .trustManager(directory.resolve("ca.crt").toFile()));
  }

  private File file(String name) {
    return directory.resolve(name).toFile();
  }

  private static SslContext build(Path directory, SslContextBuilder builder) {
    try {
      return builder.sslProvider(SslProvider.JDK).protocols("TLSv1.3", "TLSv1.2").build();
    } catch (SSLException | IllegalArgumentException e) {
      throw unusable(directory, e);
    }
  }

  private static IllegalArgumentException unusable(Path directory, Exception cause) {
    return new IllegalArgumentException(
        "certificates in " + directory + " cannot be used: " + cause.getMessage(), cause);
  }
}
