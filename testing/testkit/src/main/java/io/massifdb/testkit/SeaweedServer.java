package io.massifdb.testkit;

import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destinations;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A real S3 server on loopback: SeaweedFS's `weed`, from MASSIF_WEED or the PATH. Version 4.18
/// holds up writes until it has run for 15 seconds.
public final class SeaweedServer implements AutoCloseable {
  public static final String SECRET = "hush/hush+hush";

  private static final Duration START_LIMIT = Duration.ofSeconds(60);

  /// The server makes a bucket at an administrator's first write, but not at anybody else's.
  private static final String IDENTITIES =
      """
      {"identities": [
        {"name": "admin", "credentials": [{"accessKey": "admin", "secretKey": "%1$s"}],
         "actions": ["Admin"]},
        {"name": "writer", "credentials": [{"accessKey": "writer", "secretKey": "%1$s"}],
         "actions": ["Read", "Write", "List"]},
        {"name": "reader", "credentials": [{"accessKey": "reader", "secretKey": "%1$s"}],
         "actions": ["Read", "List"]}]}
      """
          .formatted(SECRET);

  private final Path directory;
  private final List<String> command = new ArrayList<>();
  private final String endpoint;
  private final Destinations client;
  private Process process;

  /// Starts a server with the bucket `backups`, or prints a line and returns nothing if `weed` is
  /// not installed.
  ///
  /// @param addresses eight free addresses on loopback
  /// @param client writes an object to find out whether the server is ready
  public static Optional<SeaweedServer> start(
      Path directory, List<String> addresses, Destinations client)
      throws IOException, InterruptedException {
    Optional<String> program = program();
    if (program.isEmpty()) {
      System.err.println("SKIPPED: tests with an S3 server (no weed on the PATH)");
      return Optional.empty();
    }
    return Optional.of(new SeaweedServer(program.get(), directory, addresses, client));
  }

  private SeaweedServer(String program, Path directory, List<String> addresses, Destinations client)
      throws IOException, InterruptedException {
    this.directory = directory;
    this.client = client;
    Path identities = Files.writeString(directory.resolve("s3.json"), IDENTITIES);
    command.addAll(
        List.of(
            program,
            "-logtostderr=true",
            "server",
            "-dir=" + directory,
            "-ip=127.0.0.1",
            "-ip.bind=127.0.0.1",
            "-master.telemetry=false",
            "-master.peers=none",
            "-master.volumeSizeLimitMB=256",
            "-volume.max=30",
            "-volume.minFreeSpace=10MiB",
            "-filer.localSocket=" + directory.resolve("filer.sock"),
            "-s3",
            "-s3.config=" + identities,
            "-s3.localSocket=" + directory.resolve("s3.sock"),
            "-s3.port.iceberg=0"));
    int next = 0;
    for (String service : List.of("s3", "master", "volume", "filer")) {
      for (String option : List.of(".port=", ".port.grpc=")) {
        command.add("-" + service + option + addresses.get(next++).split(":")[1]);
      }
    }
    endpoint = "http://" + addresses.getFirst();
    restart();
  }

  private static Optional<String> program() {
    String named = System.getenv("MASSIF_WEED");
    if (named != null) {
      return Optional.of(named);
    }
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(folder -> Path.of(folder, "weed"))
        .filter(Files::isExecutable)
        .map(Path::toString)
        .findFirst();
  }

  /// Returns when it stores objects; after [#kill], with those that it had.
  public void restart() throws IOException, InterruptedException {
    Path log = directory.resolve("weed.log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile());
    builder.environment().clear();
    process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    long deadline = System.nanoTime() + START_LIMIT.toNanos();
    while (true) {
      try {
        client.open(uri("backups/ready", "admin", SECRET)).put("ready.mbk", new byte[] {1});
        return;
      } catch (ArchiveException e) {
        if (!process.isAlive() || System.nanoTime() > deadline) {
          kill();
          throw new IOException("weed did not start:\n" + Files.readString(log), e);
        }
        Thread.sleep(100);
      }
    }
  }

  public String endpoint() {
    return endpoint;
  }

  /// With keys that may read and write.
  public String uri(String prefix) {
    return uri("backups/" + prefix, "writer", SECRET);
  }

  public String uri(String bucketAndPrefix, String keyId, String secret) {
    return "s3://%s?AWS_ACCESS_KEY_ID=%s&AWS_SECRET_ACCESS_KEY=%s&AWS_ENDPOINT=%s"
        .formatted(bucketAndPrefix, keyId, secret, endpoint);
  }

  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
  }
}
