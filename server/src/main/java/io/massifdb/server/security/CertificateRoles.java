package io.massifdb.server.security;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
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

  /// Platform threads, because a lookup blocks in native code and would pin a carrier.
  private static final Executor LOOKUPS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("name-lookup").factory());

  enum Role {
    NODE,
    ADMINISTRATOR,
    CLIENT
  }

  private final X509TrustManager authority;
  private final X509Certificate own;
  private final Predicate<String> resolves;

  /// The latest lookup of each common name, and the names whose last finished lookup succeeded.
  /// Only certificates of the authority get here.
  private final Map<String, CompletableFuture<?>> lookups = new ConcurrentHashMap<>();

  private final Set<String> hosts = ConcurrentHashMap.newKeySet();

  /// `own` is this node's certificate.
  public CertificateRoles(X509TrustManager authority, X509Certificate own) {
    this(authority, own, CertificateRoles::resolves);
  }

  CertificateRoles(X509TrustManager authority, X509Certificate own, Predicate<String> resolves) {
    this.authority = authority;
    this.own = own;
    this.resolves = resolves;
  }

  /// Finds out in the background whether the chain's common name is a host, if its role depends on
  /// that. A name server may take many seconds, which would stop Raft on an event loop.
  CompletableFuture<?> lookUpName(List<X509Certificate> chain) {
    X509Certificate certificate = chain.getFirst();
    String name = commonName(certificate);
    if (certificate.equals(own)
        || namesHostPlainly(certificate)
        || !HOST_NAME.matcher(name).matches()
        || !isValidForServer(chain)) {
      return CompletableFuture.completedFuture(null);
    }
    return lookups.compute(
        name,
        (_, last) ->
            last != null && !last.isDone()
                ? last
                : CompletableFuture.runAsync(() -> lookUp(name), LOOKUPS));
  }

  private void lookUp(String name) {
    if (resolves.test(name)) {
      hosts.add(name);
    } else {
      hosts.remove(name);
    }
  }

  /// The role of a chain that the TLS handshake has verified. It never blocks, and relies on the
  /// last [#lookUpName].
  Role of(List<X509Certificate> chain) {
    X509Certificate certificate = chain.getFirst();
    if (!lookups.containsKey(commonName(certificate))) {
      var _ = lookUpName(chain); // For the next time that the chain is shown without a connection.
    }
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
    return namesHostPlainly(certificate) || hosts.contains(commonName(certificate));
  }

  private static boolean namesHostPlainly(X509Certificate certificate) {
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
    return commonName(certificate).contains("*");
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
