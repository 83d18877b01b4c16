package io.massifdb.shell.connection;

import io.massifdb.shell.output.ErrorText;
import java.io.EOFException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.ServerErrorMessage;

/// Says why a connection could not be made, and what to do about it.
final class ConnectFailure {
  private ConnectFailure() {}

  static boolean needsPassword(SQLException e) {
    return ErrorText.serverMessage(e) == null
        && messages(e).matches("(?s).*server requested .*password.*");
  }

  static String describe(SQLException e, ConnectionTarget target) {
    return "cannot connect to " + target + ": " + cause(e, target);
  }

  private static String cause(SQLException e, ConnectionTarget target) {
    ServerErrorMessage server = ErrorText.serverMessage(e);
    String messages = messages(e);
    if (server != null) {
      if (messages.contains("requires tls")) {
        return "the server requires TLS; pass --certs DIR, or set PGSSLMODE=require";
      }
      String text = server.getMessage() + (server.getHint() == null ? "" : "; " + server.getHint());
      return "28P01".equals(server.getSQLState())
          ? text + "; the password is wrong or the user does not exist"
          : text;
    }
    if (needsPassword(e)) {
      return "the server wants a password for user \""
          + target.user()
          + "\"; set PGPASSWORD, or write it into ~/.pgpass";
    }
    if (has(e, UnknownHostException.class)) {
      return "the host name is not known";
    }
    if (has(e, ConnectException.class) || has(e, NoRouteToHostException.class)) {
      return root(e).getMessage() + "; is a server running there?";
    }
    String tls = tlsCause(e, messages);
    if (tls != null) {
      return tls;
    }
    if (messages.contains("connect timed out")) {
      return "the host did not answer in time; is the address right, and does a firewall let it"
          + " pass?";
    }
    String whichPort =
        "; is it the SQL port of a node (7432 by default), and not its RPC or HTTP port?";
    if (has(e, SocketTimeoutException.class) || messages.contains("timed out")) {
      return "no answer in time; the node hangs or the port is wrong" + whichPort;
    }
    if (has(e, EOFException.class)
        || has(e, SocketException.class)
        || "08P01".equals(e.getSQLState())) {
      return "the port is open but does not speak PostgreSQL's protocol" + whichPort;
    }
    return String.valueOf(e.getMessage());
  }

  private static @Nullable String tlsCause(SQLException e, String messages) {
    if (messages.contains("does not support ssl")) {
      return "the server has no TLS (it was started without --certs), but TLS was demanded";
    }
    if (messages.contains("could not open ssl root certificate")) {
      return e.getMessage()
          + " Name the cluster's ca.crt with PGSSLROOTCERT, or its folder with --certs";
    }
    if (messages.contains("ssl root certificate")) {
      return e.getMessage() + " It is not a certificate in PEM form";
    }
    if (messages.contains(RevocationVerifier.class.getName().toLowerCase(Locale.ROOT))) {
      return "the server's certificate is revoked, or is not made out to this host name";
    }
    if (messages.contains("could not be verified")) {
      return "the server's certificate is not made out to this host name; connect by a name that it"
          + " lists";
    }
    if (has(e, CertificateExpiredException.class)
        || has(e, CertificateNotYetValidException.class)) {
      return "the server's certificate is not valid now: " + root(e).getMessage();
    }
    if (has(e, CertificateException.class)) {
      return "the server's certificate is not signed by the authority of --certs or PGSSLROOTCERT";
    }
    return has(e, SSLException.class) ? "the TLS handshake failed: " + root(e).getMessage() : null;
  }

  private static Stream<Throwable> chain(Throwable e) {
    return Stream.iterate(e, Objects::nonNull, Throwable::getCause);
  }

  private static boolean has(Throwable e, Class<?> type) {
    return chain(e).anyMatch(type::isInstance);
  }

  private static Throwable root(Throwable e) {
    return chain(e).toList().getLast();
  }

  private static String messages(Throwable e) {
    return chain(e)
        .map(one -> String.valueOf(one.getMessage()))
        .collect(Collectors.joining("\n"))
        .toLowerCase(Locale.ROOT);
  }
}
