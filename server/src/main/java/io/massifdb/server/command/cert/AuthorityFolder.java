package io.massifdb.server.command.cert;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.massifdb.server.command.cert.Authority.Issued;
import io.massifdb.server.security.Credentials;
import io.massifdb.server.security.PemFiles;
import io.massifdb.server.security.Revocations;
import io.massifdb.server.security.Revocations.Signed;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The files of the authority: `ca.crt`, `ca.crl` and the key. During a rotation `ca.crt` holds two
/// authorities, and the key of the earlier one has `.old` after its name.
record AuthorityFolder(Path directory, Path key) {
  private static final CertificateFiles FILES = new CertificateFiles(true);

  Path certificates() {
    return directory.resolve("ca.crt");
  }

  Path revocations() {
    return directory.resolve(Revocations.FILE);
  }

  Path oldKey() {
    return key.resolveSibling(key.getFileName() + ".old");
  }

  /// The authority that signs new certificates. It may have expired.
  Authority current() {
    if (Files.notExists(certificates())) {
      throw new IllegalArgumentException(
          certificates()
              + " does not exist: run `massif cert create-ca` first, or name it with --certs");
    }
    if (Files.notExists(key)) {
      throw new IllegalArgumentException(
          key + " does not exist: name the authority's key with --ca-key");
    }
    return withKey(key);
  }

  private Authority withKey(Path file) {
    PrivateKey secret = PemFiles.key(file);
    return PemFiles.certificates(certificates()).stream()
        .filter(certificate -> PemFiles.isPair(secret, certificate.getPublicKey()))
        .findFirst()
        .map(certificate -> new Authority(certificate, secret))
        .orElseThrow(
            () -> new IllegalArgumentException(file + " is not the key of " + certificates()));
  }

  /// The current authority, and during a rotation the earlier one.
  List<Authority> all() {
    return Files.exists(oldKey()) ? List.of(current(), withKey(oldKey())) : List.of(current());
  }

  Authority issuerOf(X509Certificate certificate, Path file) {
    return all().stream()
        .filter(authority -> Credentials.vouches(authority.certificate(), certificate))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s is not signed with %s: name its authority with --certs and --ca-key"
                    .formatted(file, key)));
  }

  /// Adds an entry to the authority's list. Returns false if the list has it already.
  boolean revoke(Authority authority, BigInteger serial)
      throws GeneralSecurityException, IOException {
    try (FileChannel _ = lock()) {
      List<X509CRL> own = new ArrayList<>();
      List<X509CRL> others = new ArrayList<>();
      lists().forEach(it -> (it.isOf(authority.certificate()) ? own : others).add(it.list()));
      if (own.stream().anyMatch(list -> list.getRevokedCertificate(serial) != null)) {
        return false;
      }
      others.addFirst(authority.revocationList(own, List.of(serial)));
      writeLists(others);
      return true;
    }
  }

  /// Makes a new authority the current one. After each write the folder is still usable.
  X509Certificate rotate(Instant until) throws GeneralSecurityException, IOException {
    Authority earlier = current();
    try (FileChannel _ = lock()) {
      if (Files.exists(oldKey()) && Files.mismatch(key, oldKey()) >= 0) {
        throw new IllegalStateException(
            oldKey() + " exists: finish the last rotation with `massif cert retire-ca` first");
      }
      List<X509CRL> lists = lists().stream().map(Signed::list).toList();
      Issued next = Authority.create(until);
      FILES.write(oldKey(), earlier.key());
      FILES.writeCertificates(
          certificates(),
          Stream.concat(
                  Stream.of(next.certificate()), PemFiles.certificates(certificates()).stream())
              .toList());
      FILES.write(key, next.key());
      if (!lists.isEmpty()) {
        writeLists(lists);
      }
      return next.certificate();
    }
  }

  /// Removes the earlier authority, its list and its key.
  X509Certificate retire() throws GeneralSecurityException, IOException {
    X509Certificate current = current().certificate();
    try (FileChannel _ = lock()) {
      if (Files.notExists(oldKey()) || Files.mismatch(key, oldKey()) < 0) {
        throw new IllegalStateException(
            "there is no earlier authority: run `massif cert rotate-ca` first");
      }
      X509Certificate earlier = withKey(oldKey()).certificate();
      requireRenewed(earlier);
      List<X509Certificate> kept = new ArrayList<>(PemFiles.certificates(certificates()));
      kept.removeIf(it -> !it.equals(current) && it.getPublicKey().equals(earlier.getPublicKey()));
      if (Files.exists(revocations())) {
        FILES.writeLists(
            revocations(),
            withListOf(
                current(),
                lists().stream().filter(it -> !it.isOf(earlier)).map(Signed::list).toList()));
      }
      FILES.writeCertificates(certificates(), kept);
      Files.delete(oldKey());
      return earlier;
    }
  }

  private void requireRenewed(X509Certificate earlier) {
    Revocations revoked = new Revocations(lists());
    for (String name : CertificateList.files(directory)) {
      Path file = directory.resolve(name);
      X509Certificate certificate = PemFiles.certificates(file).getFirst();
      if (!file.equals(certificates())
          && !certificate.equals(earlier)
          && Credentials.vouches(earlier, certificate)
          && revoked.of(List.of(certificate)).isEmpty()) {
        throw new IllegalStateException(
            file + " is signed by the earlier authority: renew, revoke or delete it first");
      }
    }
  }

  private List<Signed> lists() {
    return Revocations.in(directory, PemFiles.certificates(certificates())).lists();
  }

  /// OpenSSL refuses a certificate whose authority has no list, so each one gets one.
  private void writeLists(List<X509CRL> lists) throws GeneralSecurityException, IOException {
    List<X509CRL> complete = lists;
    for (Authority authority : all()) {
      complete = withListOf(authority, complete);
    }
    FILES.writeLists(revocations(), complete);
  }

  private static List<X509CRL> withListOf(Authority authority, List<X509CRL> lists)
      throws GeneralSecurityException, IOException {
    List<X509Certificate> own = List.of(authority.certificate());
    if (lists.stream().anyMatch(list -> Revocations.signed(list, own).isPresent())) {
      return lists;
    }
    return Stream.concat(lists.stream(), Stream.of(authority.revocationList(List.of(), List.of())))
        .toList();
  }

  /// Two commands that rewrote `ca.crl` at once would lose a revocation.
  private FileChannel lock() throws IOException {
    FileChannel file = FileChannel.open(directory.resolve(".lock"), CREATE, WRITE);
    try {
      var _ = file.lock();
      return file;
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }
}
