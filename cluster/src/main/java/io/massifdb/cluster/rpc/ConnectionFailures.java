package io.massifdb.cluster.rpc;

import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.SignatureException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Explains to an operator why a connection between nodes failed.
final class ConnectionFailures {
  private ConnectionFailures() {}

  static String ofLookup(Throwable failure) {
    return find(failure, UnknownHostException.class) != null
        ? "the host name is unknown"
        : "the name server does not answer";
  }

  static String ofConnect(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure) {
      case ConnectTimeoutException _ -> "no answer; the host is down, or a firewall is in the way";
      case ConnectException _ when message.contains("refused") ->
          "nothing listens there (connection refused)";
      default -> message;
    };
  }

  /// Explains a TLS failure, calling the other side "it". Returns null for any other failure.
  static @Nullable String ofTls(Throwable failure) {
    SSLException tls = find(failure, SSLException.class);
    if (tls == null || tls instanceof SslHandshakeTimeoutException) {
      return null;
    }
    String message = String.valueOf(tls.getMessage());
    CertificateExpiredException expired = find(tls, CertificateExpiredException.class);
    if (expired != null) {
      return "its certificate has expired (" + expired.getMessage() + ")";
    }
    CertificateNotYetValidException early = find(tls, CertificateNotYetValidException.class);
    if (early != null) {
      return "its certificate is not valid yet (" + early.getMessage() + "): check the clocks";
    }
    int revoked = message.indexOf("its certificate was revoked");
    if (revoked >= 0) {
      return message.substring(revoked);
    }
    if (message.contains("Received fatal alert")) {
      return "it does not accept our certificate, or has none that we accept: compare ca.crt,"
          + " ca.crl and the clocks of both sides ("
          + message
          + ")";
    }
    if (message.contains("No subject alternative") || message.contains("No name matching")) {
      return "its certificate is not for this host name or address: use one that `massif cert"
          + " list` shows for the node, or make its certificate anew";
    }
    if (message.contains("PKIX path building failed") || isOfOtherAuthority(tls)) {
      return "its certificate is not signed by the authority in our ca.crt";
    }
    if (message.contains("Empty client certificate chain")) {
      return "it has no certificate of the authority in our ca.crt";
    }
    return "TLS failed: " + message;
  }

  /// Two authorities of the same name differ only in their signatures.
  private static boolean isOfOtherAuthority(SSLException tls) {
    CertPathValidatorException invalid = find(tls, CertPathValidatorException.class);
    return find(tls, SignatureException.class) != null
        || (invalid != null && String.valueOf(invalid.getMessage()).contains("trust anchors"));
  }

  private static <T> @Nullable T find(Throwable failure, Class<T> type) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return type.cast(cause);
      }
    }
    return null;
  }
}
