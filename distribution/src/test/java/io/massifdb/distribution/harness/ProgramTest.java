package io.massifdb.distribution.harness;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ProgramTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private Path directory;

  @Test
  void aTerminatedJvmLeavesNoProcessBehind() throws Exception {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            Parent.class.getName(),
            directory.toString());
    try (Program jvm = new Program(directory, Map.of(), command)) {
      jvm.awaitLine("started", PATIENCE);
      List<ProcessHandle> left = ProcessHandle.of(jvm.pid()).orElseThrow().descendants().toList();
      assertThat(left).hasSize(2);
      jvm.terminate();
      await("the shell and its child have ended")
          .until(() -> left.stream().noneMatch(ProcessHandle::isAlive));
    }
  }

  @Test
  void aWaitFailsAtOnceWhenTheProgramHasEnded() throws IOException {
    try (Program program = new Program(directory, Map.of(), List.of("sh", "-c", "echo $((6*7))"))) {
      program.awaitLine("42", PATIENCE);
      assertThatThrownBy(() -> program.awaitLine("ready", PATIENCE))
          .hasMessageContaining("runs: 42");
    }
  }

  /// Starts a shell with a child of its own, and never closes it.
  static final class Parent {
    private Parent() {}

    public static void main(String[] arguments) throws Exception {
      List<String> shell = List.of("sh", "-c", "sleep 600 & echo forked; wait");
      Program program = new Program(Path.of(arguments[0]), Map.of(), shell);
      program.awaitLine("forked", PATIENCE);
      System.out.println("started");
      program.await(PATIENCE);
    }
  }
}
