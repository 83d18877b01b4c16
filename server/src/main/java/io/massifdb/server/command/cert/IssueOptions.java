package io.massifdb.server.command.cert;

import io.massifdb.server.command.config.DurationConverter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options of all commands that make a certificate.
final class IssueOptions {
  @Mixin private KeyOption key = new KeyOption();

  @Option(
      names = "--lifetime",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "how long it is valid, as 90d (default: 3650d for the authority, else 1825d)")
  private @Nullable Duration lifetime;

  AuthorityFolder authorityIn(Path certs) {
    return key.in(certs);
  }

  Instant until(Duration byDefault) {
    if (lifetime != null && lifetime.isZero()) {
      throw new IllegalArgumentException("--lifetime must be positive");
    }
    return Instant.now().plus(lifetime == null ? byDefault : lifetime);
  }
}
