package io.massifdb.server.security;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/// Fails the handshake with a server whose certificate is revoked, so that it is sent nothing.
/// Clients are left to [RpcAccess], which also sees resumed sessions and can tell them the reason.
final class RevocationCheck extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager pkix;
  private final Trust trust;

  RevocationCheck(X509ExtendedTrustManager pkix, Trust trust) {
    this.pkix = pkix;
    this.trust = trust;
  }

  private void check(X509Certificate[] chain) throws CertificateException {
    String fault = trust.fault(List.of(chain), Instant.now()).orElse(null);
    if (fault != null) {
      throw new CertificateException("its certificate " + fault);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    pkix.checkServerTrusted(chain, type, engine);
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    pkix.checkServerTrusted(chain, type, socket);
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    pkix.checkServerTrusted(chain, type);
    check(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    pkix.checkClientTrusted(chain, type, engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    pkix.checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    pkix.checkClientTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return pkix.getAcceptedIssuers();
  }
}
