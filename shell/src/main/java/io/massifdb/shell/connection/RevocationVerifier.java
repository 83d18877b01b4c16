package io.massifdb.shell.connection;

import io.massifdb.shell.system.ShellException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CRL;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.postgresql.ssl.PGjdbcHostnameVerifier;

/// Adds libpq's `sslcrl` to PgJDBC's check of the server, which comes before any password is sent.
/// The file is the user's own, and is believed without a signature: it can only refuse servers.
public final class RevocationVerifier implements HostnameVerifier {
  static final String KEYWORD = "sslcrl";

  private final List<CRL> lists;

  /// PgJDBC calls this for each connection.
  public RevocationVerifier(Properties properties) throws ShellException {
    lists = read(Objects.requireNonNull(properties.getProperty(KEYWORD)));
  }

  static List<CRL> read(String file) throws ShellException {
    List<CRL> lists;
    try (InputStream in = Files.newInputStream(Path.of(file))) {
      lists = List.copyOf(CertificateFactory.getInstance("X.509").generateCRLs(in));
    } catch (IOException _) {
      throw new ShellException("cannot read the revocation list " + file);
    } catch (GeneralSecurityException _) {
      lists = List.of();
    }
    if (lists.isEmpty()) {
      throw new ShellException(file + " holds no whole revocation list");
    }
    return lists;
  }

  @Override
  public boolean verify(String host, SSLSession session) {
    try {
      return PGjdbcHostnameVerifier.INSTANCE.verify(host, session)
          && Stream.of(session.getPeerCertificates()).noneMatch(this::isRevoked);
    } catch (SSLPeerUnverifiedException _) {
      return false;
    }
  }

  private boolean isRevoked(Certificate certificate) {
    return lists.stream().anyMatch(list -> list.isRevoked(certificate));
  }
}
