package io.massifdb.server.security;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.server.security.Revocations.Signed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Puts changed files of `--certs` in force, if they are fit. It compares contents, so it does not
/// matter whether a file is rewritten, renamed or reached through a link that changes.
///
/// The revocation list is judged apart from the other files, so that a bad renewal cannot hold a
/// revocation back. Revocations only accumulate. One thread at a time may call [#poll].
public final class CertificateWatch {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateWatch.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final List<String> FILES =
      List.of("ca.crt", "node.crt", "node.key", Revocations.FILE);

  private final Path directory;
  private final NodeTls tls;
  private final KnownRevocations known;
  private volatile Certificates enforced;
  private volatile String rpcHost = "";
  private volatile List<String> refusals = List.of();
  private List<Object> seen = List.of();
  private List<Object> judged = List.of();

  /// @param data the node's data directory, which keeps the revocations of earlier runs
  public CertificateWatch(Certificates first, Path data) {
    this.directory = first.directory();
    this.known = new KnownRevocations(data);
    this.tls =
        new NodeTls(
            new Certificates(directory, first.node(), known.stored().and(first.revocations())));
    this.enforced = tls.inForce();
    reportOwnRevocation();
  }

  public NodeTls tls() {
    return tls;
  }

  /// Returns the certificates by which the node has also reviewed its open connections and console
  /// sessions. The metrics report these, so that an operator who waits for a revocation to show can
  /// rely on it.
  public Certificates enforced() {
    return enforced;
  }

  /// Returns why the present files are not in force; empty if they are.
  public List<String> refusals() {
    return refusals;
  }

  /// Returns the task that polls, which the caller starts and closes.
  ///
  /// @param host where other nodes call this one
  public PeriodicTask task(Clock clock, String host) {
    rpcHost = host;
    return new PeriodicTask(
            "certificates",
            clock,
            () -> INTERVAL,
            this::poll,
            e -> LOG.warn("cannot follow the certificates: {}", e.toString()))
        .retryAfter(INTERVAL.multipliedBy(5));
  }

  /// Judges the files once they are the same as at the call before, so that a copy of several files
  /// can finish. Refused files are judged again each time, since a certificate may become valid.
  void poll() throws IOException {
    List<Object> before = seen;
    seen = contents();
    if (seen.equals(before) && !(seen.equals(judged) && refusals.isEmpty())) {
      judge(!seen.equals(judged));
      judged = seen;
    }
    known.store(tls.inForce().revocations());
  }

  private List<Object> contents() {
    List<Object> contents = new ArrayList<>();
    for (String name : FILES) {
      try {
        contents.add(ByteBuffer.wrap(Files.readAllBytes(directory.resolve(name))));
      } catch (IOException e) {
        contents.add(e.getClass());
      }
    }
    return contents;
  }

  private void judge(boolean changed) {
    Certificates before = tls.inForce();
    List<String> found = new ArrayList<>();
    Credentials own = before.node();
    try {
      own = renewed(own);
    } catch (IllegalArgumentException e) {
      found.add(String.valueOf(e.getMessage()));
    }
    Revocations revocations = before.revocations().and(listed(own, changed, found));
    if (!own.chain().equals(before.node().chain()) && own.revokedAt(revocations).isPresent()) {
      found.add(directory.resolve("node.crt") + " is revoked");
      own = before.node();
    }
    if (!own.equals(before.node()) || !revocations.equals(before.revocations())) {
      tls.replace(new Certificates(directory, own, revocations));
      enforced = tls.inForce();
      LOG.info(
          "certificates reloaded: serial={} expires={} authorities={} revocations={}",
          Credentials.serial(own.certificate().getSerialNumber()),
          own.expiry(),
          own.authorities().size(),
          revocations.count());
      reportOwnRevocation();
    }
    List<String> distinct = found.stream().distinct().toList();
    for (String refusal : distinct) {
      if (!refusals.contains(refusal)) {
        LOG.warn("a file of --certs is refused, and the earlier one stays in force: {}", refusal);
      }
    }
    if (found.isEmpty() && !refusals.isEmpty()) {
      LOG.info("the files of --certs are in force again");
    }
    refusals = distinct;
  }

  private void reportOwnRevocation() {
    if (tls.isRevoked()) {
      LOG.error("the certificate of this node is revoked: it serves nobody until it has a new one");
    }
  }

  /// Reads the certificate, its key and the authorities.
  ///
  /// @throws IllegalArgumentException if the node would be worse off with them than with `present`
  private Credentials renewed(Credentials present) {
    Path file = directory.resolve("node.crt");
    Path authorities = directory.resolve("ca.crt");
    Stream.of(authorities, file, directory.resolve("node.key")).forEach(PemFiles::requireWhole);
    Credentials next = Credentials.read(directory, "node");
    if (next.equals(present)) {
      return present;
    }
    if (!next.isSignedByOneOf(present.authorities())
        && !present.isSignedByOneOf(next.authorities())) {
      throw new IllegalArgumentException(
          "%s and %s are of another authority: add that to ca.crt on all nodes first"
              .formatted(authorities, file));
    }
    Optional<String> fault =
        new Trust(next.authorities(), Revocations.NONE).fault(next.chain(), Instant.now());
    if (fault.isPresent()) {
      throw new IllegalArgumentException(file + " " + fault.get());
    }
    if (next.expiry().isBefore(Instant.now())) {
      throw new IllegalArgumentException(
          "the authority of %s expired at %s".formatted(file, next.expiry()));
    }
    if (present.servesBothEnds() && !next.servesBothEnds()) {
      throw new IllegalArgumentException(
          file + " is no node's certificate: it needs the usages serverAuth and clientAuth");
    }
    if (!present.excludes(rpcHost) && next.excludes(rpcHost)) {
      throw new IllegalArgumentException(
          "%s is not for %s, where other nodes call this one".formatted(file, rpcHost));
    }
    var _ = new Certificates(directory, next, Revocations.NONE).rpcServer();
    return next;
  }

  /// Returns the lists of `ca.crl` that an authority has signed, and adds its faults to `found`.
  private Revocations listed(Credentials own, boolean changed, List<String> found) {
    Path file = directory.resolve(Revocations.FILE);
    List<X509Certificate> issuers = own.issuers();
    boolean absent = Files.notExists(file);
    List<Signed> lists = new ArrayList<>();
    try {
      for (X509CRL list : absent ? List.<X509CRL>of() : PemFiles.revocationLists(file)) {
        Revocations.signed(list, issuers)
            .ifPresentOrElse(
                lists::add,
                () -> found.add(String.valueOf(Revocations.foreign(file, list).getMessage())));
      }
    } catch (IllegalArgumentException e) {
      found.add(String.valueOf(e.getMessage()));
      return Revocations.NONE;
    }
    Revocations listed = new Revocations(List.copyOf(lists));
    for (Signed earlier : tls.inForce().revocations().lists()) {
      if (listed.covers(earlier) || issuers.stream().noneMatch(earlier::isOf)) {
        continue;
      }
      String loss =
          "%s %s; the certificates that %s has revoked stay revoked"
              .formatted(
                  file,
                  absent ? "is missing" : "lacks earlier entries",
                  earlier.authority().getSubjectX500Principal().getName());
      if (!listed.hasNewerThan(earlier)) {
        found.add(loss);
      } else if (changed) {
        // An authority may drop the entries of expired certificates, which is no fault.
        LOG.warn("{}", loss);
      }
    }
    return listed;
  }
}
