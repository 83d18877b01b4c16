package io.massifdb.server.command.cert;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The directory of the authority, which all {@code cert} commands take. */
final class CertsOption {
  @Option(
      names = "--certs",
      paramLabel = "DIR",
      defaultValue = "${env:MASSIF_CERTS:-certs}",
      description = "directory of the certificates (default: MASSIF_CERTS, or certs)")
  private Path directory = Path.of("certs");

  Path directory() {
    return directory;
  }
}
