package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// How a class of the tests ended in a JVM of its own.
record ChildJvm(int exitCode, String output) {
  static ChildJvm run(Class<?> main, Path directory, Duration patience, String... options)
      throws Exception {
    List<String> command = new ArrayList<>(List.of(options));
    command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-Djava.io.tmpdir=" + directory,
            "-cp",
            System.getProperty("java.class.path"),
            main.getName()));
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor(patience)).as(Files.readString(log)).isTrue();
      return new ChildJvm(process.exitValue(), Files.readString(log));
    } finally {
      process.destroyForcibly();
    }
  }
}
