package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// A process whose output and errors go to files. Closing it kills it.
public final class Program implements AutoCloseable {
  /// The script `massif`; `-Dmassif.launcher` names that of another distribution.
  static final String MASSIF =
      Path.of(System.getProperty("massif.launcher", "../massif")).toAbsolutePath().toString();

  /// Three optimising JITs would leave a short test little of the machine.
  private static final String JAVA_OPTIONS =
      Boolean.getBoolean("massif.long") ? "-Xmx640m" : "-Xmx640m -XX:TieredStopAtLevel=1";

  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private final List<String> command;
  private final Path out;
  private final Path err;
  private final Process process;

  /// What a program printed, and how it ended.
  public record Result(int status, String out, String err) {
    /// The output of a program that must have succeeded.
    public String succeeded() {
      assertThat(status).as("exit code of %s", this).isZero();
      return out.strip();
    }

    /// All that was printed by a program that must have ended with this code.
    public String failed(int expected) {
      assertThat(status).as("exit code of %s", this).isEqualTo(expected);
      return out + err;
    }
  }

  Program(Path directory, Map<String, String> environment, List<String> command)
      throws IOException {
    this.command = command;
    this.out = Files.createTempFile(directory, "program", ".out");
    this.err = Files.createTempFile(directory, "program", ".err");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
    builder.environment().putIfAbsent("MASSIF_JAVA_OPTS", JAVA_OPTIONS);
    builder.environment().putAll(environment);
    this.process = builder.start();
    process.getOutputStream().close();
  }

  static Result run(Path directory, Map<String, String> environment, String... command)
      throws Exception {
    try (Program program = new Program(directory, environment, List.of(command))) {
      return program.await(PATIENCE);
    }
  }

  static boolean isInstalled(String name) {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, name)));
  }

  Result await(Duration patience) throws Exception {
    assertThat(process.waitFor(patience)).as("%s ends within %s", command, patience).isTrue();
    return new Result(process.exitValue(), read(out), read(err));
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /// All that it has printed so far.
  String log() throws IOException {
    return read(out) + read(err);
  }

  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  /// Kills the processes that it has started.
  void killDescendants() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
  }

  /// SIGTERM.
  void terminate() {
    process.destroy();
  }

  /// As Ctrl-C does.
  void interrupt() throws Exception {
    signal("INT");
  }

  void signal(String name) throws Exception {
    run(out.getParent(), Map.of(), "bash", "-c", "kill -" + name + " " + process.pid()).succeeded();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
