package io.massifdb.distribution;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The jars of another project's program, which a test runs apart from its own class path.
final class MavenClassPath {
  private MavenClassPath() {}

  /// Returns the class path of the pom's dependencies, or skips the test if Maven cannot get them.
  static String resolve(Path pom, Path directory) throws IOException, InterruptedException {
    Path file = directory.resolve("class-path");
    Process maven =
        new ProcessBuilder(
                "mvn",
                "-B",
                "-q",
                "-f",
                pom.toString(),
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
                "-Dmdep.outputFile=" + file)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("maven.log").toFile())
            .start();
    assumeTrue(maven.waitFor() == 0, "SKIPPED: Maven cannot resolve the dependencies of " + pom);
    return Files.readString(file).strip();
  }
}
