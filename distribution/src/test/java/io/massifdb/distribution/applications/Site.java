package io.massifdb.distribution.applications;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Ports;
import io.massifdb.distribution.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Where an application is installed: its database, its folder, its port and its processes.
final class Site implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final Path software;
  private final Path directory;
  private final Database database;
  private final int port = Ports.reserve(1);
  private final Map<String, String> environment = new HashMap<>();
  private final Map<String, Program> services = new LinkedHashMap<>();
  private final StringBuilder stepLogs = new StringBuilder();
  private final List<String> wrapper = new ArrayList<>();

  /// @param software the folder that `install.sh` has filled
  Site(Path software, Path directory, Database database) throws IOException {
    this.software = software;
    this.directory = Files.createDirectories(directory);
    this.database = database;
    wrapper.addAll(List.of("env", "--chdir=" + directory));
    environment.put("HOME", directory.toString());
    environment.put("PATH", software.resolve("bin") + ":" + System.getenv("PATH"));
    environment.put("DO_NOT_TRACK", "1");
  }

  Path software() {
    return software;
  }

  Path directory() {
    return directory;
  }

  Database database() {
    return database;
  }

  /// The port for its API.
  int port() {
    return port;
  }

  String url() {
    return "http://" + Cluster.HOST + ":" + port;
  }

  /// Sets a variable for the processes that start from now on.
  void set(String variable, Object value) {
    environment.put(variable, value.toString());
  }

  /// If the test runs as root, the folder and the further processes belong to `nobody`.
  void giveUpRoot() throws Exception {
    if (System.getProperty("user.name").equals("root")) {
      run("chown", "-R", "nobody", ".");
      wrapper.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
    }
  }

  /// Runs a step of the installation, which must succeed, and returns its output.
  String run(String... command) throws Exception {
    try (Program program = launch(command)) {
      Program.Result result = program.await(PATIENCE);
      stepLogs.append(program.log());
      if (result.status() != 0) {
        throw new AssertionError(List.of(command) + " failed: " + program.tail());
      }
      return result.out().strip();
    }
  }

  /// Starts a process that is meant to run until the site is closed.
  void start(String name, String... command) throws IOException {
    services.put(name, launch(command));
  }

  private Program launch(String... command) throws IOException {
    List<String> line = new ArrayList<>(wrapper);
    line.addAll(List.of(command));
    return new Program(directory, environment, line);
  }

  /// Waits until the process answers a request for this path with success.
  void awaitAnswer(String service, Api api, String path) {
    Program program = services.get(service);
    if (program == null) {
      throw new AssertionError(service + " has not been started");
    }
    program.await(service + " answers " + path, PATIENCE, () -> api.answers(path));
  }

  /// The names of the processes that have ended by themselves.
  List<String> exited() {
    return services.entrySet().stream()
        .filter(service -> !service.getValue().isAlive())
        .map(Map.Entry::getKey)
        .toList();
  }

  /// The output of all steps and processes.
  String logs() throws IOException {
    StringBuilder logs = new StringBuilder(stepLogs);
    for (Program service : services.values()) {
      logs.append(service.log());
    }
    return logs.toString();
  }

  @Override
  public void close() {
    services.values().forEach(Program::close);
  }
}
