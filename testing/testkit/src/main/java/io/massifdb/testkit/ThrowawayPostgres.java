package io.massifdb.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A PostgreSQL of its own for one test class: a fresh cluster in a temporary folder, gone when
/// closed. The oracle of comparisons and the stand-in for a server in tests of client programs.
///
/// [#start] is empty, with one loud line, where PostgreSQL is not installed. User and database are
/// `massif`; no password.
public final class ThrowawayPostgres implements AutoCloseable {
  private static final Path PROGRAMS = Path.of("/usr/lib/postgresql/15/bin");
  private static final String USER = "massif";

  /// Names a folder that has the other versions, each in a folder such as `18/bin`.
  private static final String OTHER_VERSIONS = "MASSIF_POSTGRES";

  private final Path programs;
  private final Path folder;
  private final int port;

  private ThrowawayPostgres(Path programs, Path folder, int port) {
    this.programs = programs;
    this.folder = folder;
    this.port = port;
  }

  /// Starts a cluster, or says loudly that there is none to start.
  public static Optional<ThrowawayPostgres> start() {
    return start(15);
  }

  /// As [#start()], for any major version.
  public static Optional<ThrowawayPostgres> start(int version) {
    Path programs = programsOf(version);
    if (!Files.isExecutable(programs.resolve("initdb"))) {
      System.err.println(
          "SKIPPED: tests against PostgreSQL " + version + ", which is not in " + programs);
      return Optional.empty();
    }
    try {
      Path folder = Files.createTempDirectory("massif-postgres-");
      ThrowawayPostgres postgres = new ThrowawayPostgres(programs, folder, freePort());
      postgres.create();
      return Optional.of(postgres);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path programsOf(int version) {
    String others = System.getenv().getOrDefault(OTHER_VERSIONS, "$" + OTHER_VERSIONS);
    return version == 15 ? PROGRAMS : Path.of(others, Integer.toString(version), "bin");
  }

  /// One of PostgreSQL's client programs, or a loud line that it is not there.
  public static Optional<Path> program(String name) {
    return program(name, 15);
  }

  /// As [#program(String)], for any major version.
  public static Optional<Path> program(String name, int version) {
    Path program = programsOf(version).resolve(name);
    if (!Files.isExecutable(program)) {
      System.err.println(
          "SKIPPED: tests with " + name + ", which is not in " + program.getParent());
      return Optional.empty();
    }
    return Optional.of(program);
  }

  /// The folder with the programs of its version.
  public Path programs() {
    return programs;
  }

  /// The port on the loopback address.
  public int port() {
    return port;
  }

  /// Stops it as a power cut would, without goodbye to its clients.
  public void kill() {
    command("pg_ctl", "-D", data(), "-m", "immediate", "stop");
  }

  /// Starts it again, on the same port, when it does not run.
  public void restart() {
    command("pg_ctl", "-D", data(), "-w", "-l", folder.resolve("log").toString(), "start");
  }

  @Override
  public void close() {
    if (Files.exists(folder.resolve("data/postmaster.pid"))) {
      kill();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String data() {
    return folder.resolve("data").toString();
  }

  private void create() throws IOException {
    if (isRoot()) {
      execute(List.of("chown", "postgres", folder.toString()));
    }
    command(
        "initdb",
        "-D",
        data(),
        "-U",
        USER,
        "-A",
        "trust",
        "-N",
        "--locale=C.UTF-8",
        "--encoding=UTF8");
    String options =
        """
        port = %d
        unix_socket_directories = '%s'
        listen_addresses = '127.0.0.1'
        fsync = off
        jit = off
        shared_buffers = 16MB
        max_prepared_transactions = 64
        """
            .formatted(port, folder);
    Files.writeString(folder.resolve("data/postgresql.conf"), options, StandardOpenOption.APPEND);
    restart();
    command(
        "createdb",
        "-h",
        "127.0.0.1",
        "-p",
        Integer.toString(port),
        "-U",
        USER,
        "--maintenance-db=postgres",
        "massif");
  }

  private void command(String program, String... arguments) {
    List<String> line = new ArrayList<>();
    if (isRoot()) {
      line.addAll(List.of("runuser", "-u", "postgres", "--"));
    }
    line.add(programs.resolve(program).toString());
    line.addAll(List.of(arguments));
    execute(line);
  }

  private void execute(List<String> line) {
    try {
      Process process =
          new ProcessBuilder(line)
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("out").toFile()))
              .start();
      if (process.waitFor() != 0) {
        throw new AssertionError(line + " failed: " + Files.readString(folder.resolve("out")));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  private static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
