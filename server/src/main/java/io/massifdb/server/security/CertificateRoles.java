package io.massifdb.server.security;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.X509TrustManager;

/// Tells what a certificate of the cluster's authority stands for. A node's certificate is one that
/// other nodes would accept when they connect to it: it is valid for a server and names a host.
public final class CertificateRoles {
  /// The common name of an administrator's client certificate.
  public static final String ADMINISTRATOR = "massif";

  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;
  private static final Pattern HOST_NAME = Pattern.compile("[\\w.-]*[A-Za-z][\\w.-]*");

  enum Role {
    NODE,
    ADMINISTRATOR,
    CLIENT
  }

  private final X509TrustManager authority;
  private final X509Certificate own;
  private final Predicate<String> resolves;

  /// `own` is this node's certificate.
  public CertificateRoles(X509TrustManager authority, X509Certificate own) {
    this(authority, own, CertificateRoles::resolves);
  }

  CertificateRoles(X509TrustManager authority, X509Certificate own, Predicate<String> resolves) {
    this.authority = authority;
    this.own = own;
    this.resolves = resolves;
  }

  /// The role of a chain that the TLS handshake has verified.
  Role of(List<X509Certificate> chain) {
    X509Certificate certificate = chain.getFirst();
    if (certificate.equals(own) || (isValidForServer(chain) && namesHost(certificate))) {
      return Role.NODE;
    }
    return commonName(certificate).equals(ADMINISTRATOR) ? Role.ADMINISTRATOR : Role.CLIENT;
  }

  private boolean isValidForServer(List<X509Certificate> chain) {
    try {
      // "UNKNOWN" is the key exchange that the JDK names for TLS 1.3.
      authority.checkServerTrusted(chain.toArray(X509Certificate[]::new), "UNKNOWN");
      return true;
    } catch (CertificateException _) {
      return false;
    }
  }

  /// Without alternative names, host name verification falls back to the common name.
  private boolean namesHost(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      if (names != null
          && names.stream()
              .map(List::getFirst)
              .anyMatch(kind -> kind.equals(DNS_NAME) || kind.equals(IP_ADDRESS))) {
        return true;
      }
    } catch (CertificateParsingException _) {
      return false;
    }
    String name = commonName(certificate);
    return name.contains("*") || (HOST_NAME.matcher(name).matches() && resolves.test(name));
  }

  /// Returns the most specific common name, or an empty string.
  static String commonName(X509Certificate certificate) {
    try {
      LdapName subject = new LdapName(certificate.getSubjectX500Principal().getName());
      for (Rdn part : subject.getRdns().reversed()) {
        if (part.getType().equalsIgnoreCase("CN") && part.getValue() instanceof String name) {
          return name;
        }
      }
      return "";
    } catch (InvalidNameException _) {
      return "";
    }
  }

  private static boolean resolves(String host) {
    try {
      return InetAddress.getAllByName(host).length > 0;
    } catch (UnknownHostException _) {
      return false;
    }
  }
}
