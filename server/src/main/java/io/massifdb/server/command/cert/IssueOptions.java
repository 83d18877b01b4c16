package io.massifdb.server.command.cert;

import io.massifdb.server.command.config.DurationConverter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of all commands that make a certificate.
final class IssueOptions {
  @Option(
      names = "--ca-key",
      paramLabel = "FILE",
      description = "the authority's key (default: ca.key in --certs)")
  private @Nullable Path caKey;

  @Option(
      names = "--lifetime",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "how long it is valid, as 90d (default: 3650d for the authority, else 1825d)")
  private @Nullable Duration lifetime;

  @Option(names = "--overwrite", description = "replace a certificate and key that exist")
  private boolean overwrite;

  Path caKey(Path certs) {
    return caKey == null ? certs.resolve("ca.key") : caKey;
  }

  Instant until(Duration byDefault) {
    if (lifetime != null && lifetime.isZero()) {
      throw new IllegalArgumentException("--lifetime must be positive");
    }
    return Instant.now().plus(lifetime == null ? byDefault : lifetime);
  }

  CertificateFiles files() {
    return new CertificateFiles(overwrite);
  }
}
