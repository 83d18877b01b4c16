package io.massifdb.distribution;

import io.massifdb.server.Main;
import io.massifdb.server.command.NodeCommand;
import io.massifdb.server.embedded.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * Nodes as processes of their own on loopback, with their data below one directory; so a kill takes
 * away everything at once, as a crash of the machine does but for what the operating system has not
 * written yet.
 */
final class RealNodes implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  private final Path directory;
  private final List<String> sql;
  private final List<String> rpc;
  private final List<String> http;
  private final List<Process> processes = new ArrayList<>();
  private @Nullable Path launcher;

  private RealNodes(Path directory, int count) throws IOException {
    this.directory = directory;
    List<String> addresses = FreePorts.addresses(3 * count);
    sql = addresses.subList(0, count);
    rpc = addresses.subList(count, 2 * count);
    http = addresses.subList(2 * count, 3 * count);
  }

  /** Starts the nodes and makes a cluster of them. */
  static RealNodes start(Path directory, int count) throws IOException, InterruptedException {
    return startWith(null, directory, count);
  }

  /** As {@link #start}, with the launcher of another build; null for this one. */
  static RealNodes startWith(@Nullable Path launcher, Path directory, int count)
      throws IOException, InterruptedException {
    RealNodes nodes = new RealNodes(directory, count);
    nodes.launcher = launcher;
    try {
      for (int i = 0; i < count; i++) {
        nodes.processes.add(nodes.launch(i));
      }
      nodes.initialise();
      for (int i = 0; i < count; i++) {
        nodes.awaitReady(i);
      }
      return nodes;
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      nodes.close();
      throw e;
    }
  }

  private Process launch(int node) throws IOException {
    return java(
        "node" + node,
        "start",
        "--data",
        directory.resolve("data" + node).toString(),
        "--sql",
        sql.get(node),
        "--rpc",
        rpc.get(node),
        "--http",
        http.get(node),
        "--join",
        String.join(",", rpc),
        "--insecure");
  }

  private Process java(String log, String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx384m",
                "-XX:+UseCompactObjectHeaders",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    if (launcher != null) {
      command = new ArrayList<>(List.of(launcher.toString()));
    }
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("MASSIF_JAVA_OPTS", "-Xmx384m -XX:TieredStopAtLevel=1");
    return builder
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve(log + ".log").toFile())
        .start();
  }

  /** A node that was just started may not listen yet. */
  private void initialise() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    int attempts = 0;
    int status;
    do {
      status = java("init" + attempts++, "init", "--rpc", rpc.getFirst()).waitFor();
    } while (status != 0 && System.nanoTime() < deadline);
    if (status != 0) {
      throw new AssertionError("init failed: " + log("init" + (attempts - 1)));
    }
  }

  void awaitReady(int node) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!log("node" + node).contains("ready node=")) {
      if (!processes.get(node).isAlive() || System.nanoTime() > deadline) {
        throw new AssertionError("node " + node + " is not ready: " + log("node" + node));
      }
      Thread.sleep(50);
    }
  }

  private String log(String name) {
    try {
      return Files.readString(directory.resolve(name + ".log"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The driver's URL with all nodes. */
  String url() {
    return "jdbc:massif://" + String.join(",", sql) + "/massif";
  }

  /** SIGTERM. */
  void terminate(int... stopped) throws InterruptedException {
    for (int node : stopped) {
      processes.get(node).destroy();
    }
    for (int node : stopped) {
      processes.get(node).waitFor();
    }
  }

  /** Starts a stopped node with a build, null for this one. Its last log stays beside the new. */
  Process relaunch(int node, @Nullable Path build) throws IOException {
    Path log = directory.resolve("node" + node + ".log");
    Files.move(log, directory.resolve("node" + node + "-" + processes.get(node).pid() + ".log"));
    launcher = build;
    processes.set(node, launch(node));
    return processes.get(node);
  }

  /** Polls {@code /health} until it answers 200; returns how often it said "catching up". */
  int awaitHealthy(int node) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    int catchingUp = 0;
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://" + http.get(node) + "/health")).build();
      while (processes.get(node).isAlive() && System.nanoTime() < deadline) {
        try {
          HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
          if (answer.statusCode() == 200) {
            return catchingUp;
          }
          catchingUp += answer.body().contains("catching up") ? 1 : 0;
        } catch (IOException _) {
          // It does not listen yet.
        }
        Thread.sleep(250);
      }
    }
    throw new AssertionError("node " + node + " is not healthy: " + log("node" + node));
  }

  String logOf(int node) {
    return log("node" + node);
  }

  /** Runs {@code massif node} in this process; returns the exit code, a blank and the output. */
  String admin(int node, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--rpc", rpc.get(node)));
    PrintStream console = System.out;
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    System.setOut(new PrintStream(said, true, StandardCharsets.UTF_8));
    try {
      int status =
          new CommandLine(new NodeCommand())
              .setExecutionExceptionHandler((failure, _, _) -> {
                System.out.println(failure.getMessage());
                return 1;
              })
              .execute(all.toArray(String[]::new));
      return status + " " + said.toString(StandardCharsets.UTF_8);
    } finally {
      System.setOut(console);
    }
  }

  /** SIGKILL. */
  void kill(int node) throws InterruptedException {
    processes.get(node).destroyForcibly().waitFor();
  }

  /** The ends of all nodes' logs, for the message of a failure. */
  String logs() {
    return IntStream.range(0, processes.size())
        .mapToObj(i -> "node " + i + ": " + tail(log("node" + i)))
        .collect(Collectors.joining("\n"));
  }

  private static String tail(String text) {
    return text.substring(Math.max(0, text.length() - 2000));
  }

  @Override
  public void close() {
    processes.forEach(Process::destroyForcibly);
    for (Process process : processes) {
      try {
        process.waitFor(10, TimeUnit.SECONDS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
