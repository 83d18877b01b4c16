package io.massifdb.server.command.cert;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option of all commands that need the authority's key.
final class KeyOption {
  @Option(
      names = "--ca-key",
      paramLabel = "FILE",
      description = "the authority's key (default: ca.key in --certs)")
  private @Nullable Path caKey;

  AuthorityFolder in(Path certs) {
    return new AuthorityFolder(certs, caKey == null ? certs.resolve("ca.key") : caKey);
  }
}
