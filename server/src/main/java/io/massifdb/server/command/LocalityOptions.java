package io.massifdb.server.command;

import io.massifdb.kvapi.Locality;
import picocli.CommandLine.Option;

/// The options of `start` for the node's region and zone.
final class LocalityOptions {
  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "the node's region; replicas spread over regions first")
  private String region = "";

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description = "the node's zone; replicas spread over zones, and drivers can prefer one")
  private String zone = "";

  @Option(
      names = "--locality",
      paramLabel = "TIERS",
      description = "both at once, as region=eu,zone=eu-1a")
  private String locality = "";

  /// @throws IllegalArgumentException with a message for the user
  Locality resolve() {
    if (locality.isEmpty()) {
      StartCommand.checked("--region", () -> new Locality(region, ""));
      return StartCommand.checked("--zone", () -> new Locality(region, zone));
    }
    if (!region.isEmpty() || !zone.isEmpty()) {
      throw new IllegalArgumentException("--locality cannot be combined with --region or --zone");
    }
    return StartCommand.checked("--locality", () -> Locality.parse(locality));
  }
}
