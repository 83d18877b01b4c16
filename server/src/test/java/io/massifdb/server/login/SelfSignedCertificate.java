package io.massifdb.server.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/// A certificate for 127.0.0.1 that is its own authority. Making it needs only the JDK.
final class SelfSignedCertificate {
  private final Path root;
  private final SSLContext tls = SSLContext.getInstance("TLS");

  /// Writes the files of a node into `root`.
  SelfSignedCertificate(Path root) throws Exception {
    this.root = root;
    Path file = root.resolve("keys.p12");
    String options =
        "-genkeypair -alias node -keyalg EC -dname CN=node -ext san=ip:127.0.0.1 -storetype PKCS12"
            + " -storepass secret -keystore";
    List<String> command = new ArrayList<>(List.of(options.split(" ")));
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.add(file.toString());
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream input = Files.newInputStream(file)) {
      keys.load(input, "secret".toCharArray());
    }
    writePem("node.key", "PRIVATE KEY", keys.getKey("node", "secret".toCharArray()).getEncoded());
    writePem("node.crt", "CERTIFICATE", keys.getCertificate("node").getEncoded());
    Files.copy(root.resolve("node.crt"), root.resolve("ca.crt"));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(keys);
    tls.init(null, trust.getTrustManagers(), null);
  }

  private void writePem(String name, String label, byte[] content) throws IOException {
    Files.writeString(
        root.resolve(name),
        "-----BEGIN %s-----\n%s\n-----END %s-----\n"
            .formatted(label, Base64.getMimeEncoder().encodeToString(content), label));
  }

  /// Makes the handshake of a client that trusts this certificate.
  SSLSocket encrypt(Socket plain) throws IOException {
    SSLSocket socket =
        (SSLSocket) tls.getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), true);
    socket.startHandshake();
    return socket;
  }
}
