package io.massifdb.distribution.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One node of a [Cluster]: how it is started, and the processes that it has been. A change of its
/// settings takes effect at its next start. Other threads may look at its processes and logs.
public final class Node {
  static final Duration START_LIMIT = Duration.ofSeconds(90);

  private final int number;
  private final Path directory;
  private final List<String> thisBuild;
  private final Map<String, String> environment;
  private final List<Program> runs = new CopyOnWriteArrayList<>();
  private List<String> launcher;
  private List<String> options = List.of();
  private @Nullable SmallDisk disk;
  private boolean isMeantToRun;

  Node(int number, Path directory, List<String> thisBuild, Map<String, String> environment) {
    this.number = number;
    this.directory = directory;
    this.thisBuild = thisBuild;
    this.launcher = thisBuild;
    this.environment = new HashMap<>(environment);
  }

  /// @param script the launcher of another release, or null for this build
  public void useLauncher(@Nullable String script) {
    launcher = script == null ? thisBuild : List.of(script);
  }

  /// Options of `massif start` beside those of the cluster. They replace the node's earlier ones.
  public void useOptions(String... startOptions) {
    options = List.of(startOptions);
  }

  public void useVariable(String name, String value) {
    environment.put(name, value);
  }

  /// Call this before the first start. Skips the test unless [SmallDisk#isPossible].
  public SmallDisk useSmallDisk(int mebibytes) throws Exception {
    SmallDisk mounted = new SmallDisk(data(), mebibytes);
    disk = mounted;
    return mounted;
  }

  Path data() {
    return directory.resolve("data" + number);
  }

  void launch(List<String> wrapper, List<String> clusterOptions) throws IOException {
    List<String> command = new ArrayList<>(disk == null ? List.of() : disk.wrapper());
    command.addAll(wrapper);
    command.addAll(launcher);
    command.addAll(List.of("start", "--data", data().toString()));
    command.addAll(clusterOptions);
    command.addAll(options);
    Program run =
        new Program("node" + number + "." + (runs.size() + 1), directory, environment, command);
    runs.add(run);
    run.closeInput();
    isMeantToRun = true;
  }

  /// Its latest process, which may have ended.
  public Program program() {
    return runs.getLast();
  }

  /// How often it has been started.
  public int starts() {
    return runs.size();
  }

  /// True from a start until the test stops or kills the node, or awaits its end.
  public boolean isMeantToRun() {
    return isMeantToRun;
  }

  /// The output of all its processes.
  public String logs() throws IOException {
    StringBuilder logs = new StringBuilder();
    for (Program run : runs) {
      logs.append(run.log());
    }
    return logs.toString();
  }

  void assertRunning() throws IOException {
    if (!program().isAlive()) {
      throw new AssertionError("node " + number + " has ended by itself: " + program().tail());
    }
  }

  Program.Result awaitEnd(Duration patience) throws Exception {
    isMeantToRun = false;
    return program().await(patience);
  }

  void stop() throws Exception {
    program().terminate();
    Program.Result end = awaitEnd(Duration.ofSeconds(20));
    assertThat(end.status()).as("after SIGTERM: %s", end).isIn(0, 143);
  }

  void kill() {
    isMeantToRun = false;
    program().close();
  }

  Fault freeze() throws Exception {
    Program frozen = program();
    frozen.signal("STOP");
    return () -> frozen.signal("CONT");
  }

  /// Waits until SIGSTOP has reached every thread, even one that was in the middle of a write.
  /// Linux only.
  public void awaitFrozen() {
    Await.await("node " + number + " is frozen").until(this::isFrozen);
  }

  private boolean isFrozen() throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + program().pid() + "/task"))) {
      for (Path thread : threads.toList()) {
        if (!Files.readString(thread.resolve("stat")).matches("(?s).*\\) [TZ] .*")) {
          return false;
        }
      }
      return true;
    } catch (NoSuchFileException _) {
      return false; // A thread has just ended.
    }
  }

  void close() {
    runs.forEach(Program::close);
    if (disk != null) {
      disk.close();
    }
  }
}
