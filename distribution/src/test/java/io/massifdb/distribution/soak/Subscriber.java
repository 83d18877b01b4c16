package io.massifdb.distribution.soak;

import static io.massifdb.testkit.Await.await;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.distribution.harness.Client;
import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Loads;
import io.massifdb.distribution.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/// A PostgreSQL that follows the loads' tables throughout the soak. It runs in the namespace of the
/// clients, because only from there can it reach the nodes.
final class Subscriber implements AutoCloseable {
  private static final Path PROGRAMS = Path.of("/usr/lib/postgresql/15/bin");

  private final Path folder;
  private final Client client;
  private final Program server;

  static void assumePossible() {
    assumeTrue(Files.isExecutable(PROGRAMS.resolve("initdb")), "SKIPPED: no PostgreSQL 15");
    Program.assumeInstalled("psql", "setpriv");
  }

  Subscriber(Cluster cluster) throws Exception {
    this.folder = cluster.directory().resolve("subscriber");
    this.client =
        cluster
            .client(1)
            .with("PGHOST", "127.0.0.1")
            .with("PGPORT", "5432")
            .with("PGSSLMODE", "disable")
            .with("PGDATABASE", "postgres");
    Files.setPosixFilePermissions(
        cluster.directory(), PosixFilePermissions.fromString("rwx--x--x"));
    client.run("install", "-d", "-o", "postgres", folder.toString()).succeeded();
    client.run(asPostgres("initdb", "-N", "-Umassif", "-Atrust", "--locale=C.UTF-8")).succeeded();
    this.server =
        client.start(
            asPostgres(
                "postgres",
                "--port=5432",
                "--listen_addresses=127.0.0.1",
                "--unix_socket_directories=",
                "--fsync=off",
                "--wal_receiver_timeout=20s",
                "--wal_retrieve_retry_interval=1s"));
  }

  /// The empty environment keeps the clients' variables from its connection to the publisher.
  private List<String> asPostgres(String program, String... options) {
    List<String> command = new ArrayList<>();
    command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups"));
    command.addAll(List.of("env", "-i", "--chdir=/", "HOME=" + folder));
    command.addAll(List.of(PROGRAMS.resolve(program).toString(), "-D", folder + "/data"));
    command.addAll(List.of(options));
    return command;
  }

  /// Copies the definitions of the tables, and subscribes to them.
  void follow(SecureNodes nodes, Tables tables, Loads loads) throws Exception {
    await("PostgreSQL answers")
        .pollInterval(ofMillis(200))
        .until(() -> {
          assertRunning();
          return client.psql("SELECT 1").status() == 0;
        });
    loads.run(
        "subscriber",
        () -> {
          while (loads.rest(ofSeconds(1))) {
            assertRunning();
          }
        });
    Client publisher = nodes.client();
    String dump = PROGRAMS.resolve("pg_dump").toString();
    String schema = publisher.run(dump, "--schema-only", "-ttpcc_*", "-tappend_*").succeeded();
    client.script(schema).succeeded();
    publisher.ask("CREATE PUBLICATION soak FOR TABLE " + String.join(",", tables.names()));
    String authority = folder + "/ca.crt";
    client.run("install", "-opostgres", nodes.authority().toString(), authority).succeeded();
    client.ask(
        "ALTER TABLE tpcc_orders ADD COLUMN o_channel text",
        """
        CREATE SUBSCRIPTION soak CONNECTION 'host=%s port=%s user=massif password=%s dbname=massif
          connect_timeout=3 sslmode=verify-full sslrootcert=%s' PUBLICATION soak
        """
            .formatted(
                publisher.environment().get("PGHOST"),
                publisher.environment().get("PGPORT"),
                SecureNodes.PASSWORD,
                authority));
  }

  private void assertRunning() throws IOException {
    if (!server.isAlive()) {
      throw new AssertionError("PostgreSQL has ended: " + server.tail());
    }
  }

  void check(Tables tables, String checksums) throws IOException {
    await("the subscriber has caught up", ofMinutes(3))
        .pollInterval(ofSeconds(5))
        .untilAsserted(() ->
            assertThat(tables.checksums(client)).as("%s", server.tail()).isEqualTo(checksums));
    // The rows can agree in the end although a transaction came twice.
    assertThat(server.log().lines()).noneMatch(line -> line.contains("duplicate key"));
  }

  /// A killed PostgreSQL would leave its shared memory behind, so it first gets a fast shutdown.
  @Override
  public void close() throws Exception {
    try (server) {
      if (server.isAlive()) {
        server.interrupt();
        server.await(ofMinutes(1));
      }
    }
  }
}
