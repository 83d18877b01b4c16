package io.massifdb.distribution.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.testkit.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/// A process whose output and errors go to files. Closing it kills it and its descendants, and so
/// does the end of this JVM.
public final class Program implements AutoCloseable {
  /// The script `massif`; `-Dmassif.launcher` names that of another distribution.
  public static final String MASSIF =
      Path.of(System.getProperty("massif.launcher", "../massif")).toAbsolutePath().toString();

  static final Duration PATIENCE = Duration.ofMinutes(10);

  /// Three optimising JITs would leave a short test little of the machine.
  private static final String JAVA_OPTIONS =
      Boolean.getBoolean("massif.long") ? "-Xmx640m" : "-Xmx640m -XX:TieredStopAtLevel=1";

  /// The processes that have not been closed. Its monitor also guards [#isJvmEnding].
  private static final Set<Process> OPEN = new HashSet<>();

  private static boolean isJvmEnding;

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(Program::killAll));
  }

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

  /// Starts a program whose input is empty.
  public Program(Path directory, Map<String, String> environment, List<String> command)
      throws IOException {
    this("program", directory, environment, command);
    closeInput();
  }

  /// Starts a program whose input stays open.
  ///
  /// @param name begins the names of the files for its output
  Program(String name, Path directory, Map<String, String> environment, List<String> command)
      throws IOException {
    this.command = command;
    this.out = Files.createTempFile(directory, name + "-", ".out");
    this.err = out.resolveSibling(out.getFileName().toString().replace(".out", ".err"));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
    builder.environment().putIfAbsent("MASSIF_JAVA_OPTS", JAVA_OPTIONS);
    builder.environment().putAll(environment);
    synchronized (OPEN) {
      if (isJvmEnding) {
        throw new IOException("the JVM is ending, so it does not start " + command);
      }
      this.process = builder.start();
      OPEN.add(process);
    }
  }

  public static Result run(Path directory, Map<String, String> environment, String... command)
      throws Exception {
    try (Program program = new Program(directory, environment, List.of(command))) {
      return program.await(PATIENCE);
    }
  }

  /// The environment in which the launcher gives its JVM these options, unless the user has set
  /// `MASSIF_JAVA_OPTS`.
  public static Map<String, String> javaOptions(String options) {
    return Map.of("MASSIF_JAVA_OPTS", System.getenv().getOrDefault("MASSIF_JAVA_OPTS", options));
  }

  public static boolean isInstalled(String name) {
    return Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, name)));
  }

  /// Skips the test unless all these programs are on the PATH.
  public static void assumeInstalled(String... names) {
    for (String name : names) {
      assumeTrue(isInstalled(name), "SKIPPED: " + name + " is not installed");
    }
  }

  /// Waits until it has ended.
  public Result await(Duration patience) throws Exception {
    assertThat(process.waitFor(patience)).as("%s ends within %s", command, patience).isTrue();
    return new Result(process.exitValue(), read(out), read(err));
  }

  /// Waits for something that this program brings about before it ends. A failure shows its log.
  public void await(String what, Duration patience, Callable<Boolean> condition) {
    Await.await(what, patience)
        .pollInterval(Duration.ofMillis(20))
        .failFast(() ->
            assertThat(isAlive() || condition.call()).as("%s runs: %s", command, tail()).isTrue())
        .untilAsserted(() -> assertThat(condition.call()).as("its log: %s", tail()).isTrue());
  }

  /// Waits until it has printed a line that begins so.
  public void awaitLine(String beginning, Duration patience) {
    await(
        "a line that begins with '" + beginning + "'",
        patience,
        () -> log().lines().anyMatch(line -> line.startsWith(beginning)));
  }

  public boolean isAlive() {
    return process.isAlive();
  }

  public long pid() {
    return process.pid();
  }

  /// All that it has printed so far.
  public String log() throws IOException {
    return read(out) + read(err);
  }

  /// The end of [#log], for the message of a failure.
  public String tail() throws IOException {
    String log = log();
    return log.substring(Math.max(0, log.length() - 2000));
  }

  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), UTF_8);
  }

  /// Writes to the input of a program that [Client#converse] has started.
  public void write(String text) throws IOException {
    process.getOutputStream().write(text.getBytes(UTF_8));
    process.getOutputStream().flush();
  }

  void closeInput() throws IOException {
    process.getOutputStream().close();
  }

  /// SIGTERM.
  public void terminate() {
    process.destroy();
  }

  /// As Ctrl-C does.
  public void interrupt() throws Exception {
    signal("INT");
  }

  void signal(String name) throws Exception {
    run(out.getParent(), Map.of(), "bash", "-c", "kill -" + name + " " + pid()).succeeded();
  }

  @Override
  public void close() {
    kill(process);
    synchronized (OPEN) {
      OPEN.remove(process);
    }
  }

  private static void killAll() {
    synchronized (OPEN) {
      isJvmEnding = true;
      OPEN.forEach(Program::kill);
    }
  }

  private static void kill(Process process) {
    // Once the parent is dead, its children are no longer its descendants.
    List<ProcessHandle> descendants =
        process.isAlive() ? process.descendants().toList() : List.of();
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }
}
