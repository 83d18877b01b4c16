package io.massifdb.server.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.massifdb.server.TestNodes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/// A certificate authority made with openssl; a test that uses it is skipped without that tool.
final class TestAuthority {
  static final String NODE = "subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth";

  static final String CLIENT = "extendedKeyUsage=clientAuth";

  private static final String NEW_KEY = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes";

  private final Path root;
  private int issued;

  TestAuthority(Path root) throws Exception {
    this.root = Files.createDirectories(root);
    openssl(
        root, "req -x509 " + NEW_KEY + " -days 2 -keyout ca.key -out ca.crt -subj", "/CN=test CA");
  }

  /// A new folder with `ca.crt`, `FILE.crt` and `FILE.key`.
  Path issue(String file, String commonName, String extensions) throws Exception {
    Path folder = Files.createDirectory(root.resolve("certs" + ++issued));
    Files.copy(root.resolve("ca.crt"), folder.resolve("ca.crt"));
    Files.writeString(
        folder.resolve("extensions"), "basicConstraints=CA:FALSE\n" + extensions + "\n");
    openssl(
        folder,
        "req " + NEW_KEY + " -out request -keyout " + file + ".key -subj",
        "/CN=" + commonName);
    openssl(
        folder,
        "x509 -req -in request -CA ca.crt -CAkey ../ca.key -days 2 -extfile extensions -set_serial "
            + issued
            + " -out",
        file + ".crt");
    return folder;
  }

  /// Returns nodes that have not started, one for each text of certificate extensions.
  TestNodes certifyNodes(String... extensions) throws Exception {
    TestNodes nodes = new TestNodes(root, extensions.length);
    for (int i = 0; i < extensions.length; i++) {
      nodes.options(i + 1).certificates = new Certificates(issue("node", "node", extensions[i]));
    }
    return nodes;
  }

  X509TrustManager trust() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    store.setCertificateEntry("ca", read(root.resolve("ca.crt")));
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return (X509TrustManager) factory.getTrustManagers()[0];
  }

  static X509Certificate read(Path file) throws IOException, GeneralSecurityException {
    try (InputStream input = Files.newInputStream(file)) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(input);
    }
  }

  static void openssl(Path folder, String words, String last) throws Exception {
    List<String> command = new ArrayList<>(List.of(("openssl " + words).split(" ", -1)));
    command.add(last);
    Process process;
    try {
      process =
          new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    } catch (IOException _) {
      process = abort("openssl is not installed");
    }
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
