package io.massifdb.sqltests.changefeed;

import static io.massifdb.testkit.Await.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// One node of another build, such as the last release, started by that build's launcher.
public record LaunchedDemo(Process process, int port) implements AutoCloseable {
  public static LaunchedDemo start(String launcher, Path log)
      throws IOException, InterruptedException {
    int port = freePort();
    Process process =
        new ProcessBuilder(
                launcher,
                "demo",
                "--no-shell",
                "--nodes=1",
                "--postgresql-version=15",
                "--sql-port=" + port,
                "--http-port=" + freePort())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    await("the demo is ready", Duration.ofMinutes(10))
        .until(() -> {
          boolean isAlive = process.isAlive();
          if (Files.readString(log).lines().anyMatch(it -> it.startsWith("ready"))) {
            return true;
          }
          if (!isAlive) {
            throw new IOException(launcher + " ended:\n" + Files.readString(log));
          }
          return false;
        });
    return new LaunchedDemo(process, port);
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
  }
}
