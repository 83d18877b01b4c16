package io.massifdb.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An application with this module's dependencies, in a JVM that knows nothing of MassifDB.
@Tag("slow")
class PlainJvmTest {
  private static final Path JAVA = Path.of(System.getProperty("java.home"));

  @TempDir Path folder;

  private record Output(List<String> out, List<String> err) {}

  @Test
  void threeNodesNeedNoOptionNoPortAndNoExit() throws Exception {
    // The deepest nesting that docs/sql/limits.md allows overflows a default stack.
    String sum = "a" + " + a".repeat(1_900);
    String queries = "SELECT * FROM (".repeat(450) + "SELECT a FROM t" + ") AS s".repeat(450);
    Output output =
        run(
            JAVA,
            Application.class.getName(),
            "jdbc:massif:embedded:mem:x?nodes=3",
            "CREATE TABLE t (a int)",
            "INSERT INTO t VALUES (1)",
            "SELECT count(*) FROM massif_internal.massif_nodes",
            "SELECT " + sum + " FROM t WHERE " + sum + " > 0",
            "SELECT " + "abs(".repeat(490) + "a" + ")".repeat(490) + " FROM t",
            queries);
    assertThat(output.out()).startsWith("3", "1901", "1", "1", "ports 0");
    // SLF4J says that the application has chosen no binding.
    assertThat(output.err()).allMatch(line -> line.startsWith("SLF4J"));
  }

  @Test
  void dataThatOutgrowsItsShareOfTheHeapLeavesNothingBehind() throws Exception {
    Path temporary = Files.createDirectory(folder.resolve("tmp"));
    String insert = "INSERT INTO t (v) SELECT repeat('x', 10000) FROM generate_series(1, 700)";
    Output output =
        run(
            JAVA,
            "-Xmx256m",
            "-Djava.io.tmpdir=" + temporary,
            Application.class.getName(),
            "jdbc:massif:embedded:mem:x",
            "CREATE TABLE t (k serial PRIMARY KEY, v text)",
            insert,
            insert,
            insert,
            insert,
            insert,
            "SELECT sum(length(v)) FROM t");
    assertThat(output.out()).containsExactly("35000000", "ports 0", "spilled true");
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void distancesNeedNoVectorApi() throws Exception {
    Output output =
        run(
            JAVA,
            Application.class.getName(),
            "jdbc:massif:embedded:mem:x",
            "CREATE EXTENSION vector",
            "SELECT array_fill(2, ARRAY[64])::vector <-> array_fill(1, ARRAY[64])::vector");
    assertThat(output.out()).startsWith("8", "ports 0");
    assertThat(output.err()).allMatch(line -> line.startsWith("SLF4J"));
  }

  @Test
  void aLibraryThatDoesNotFitIsNamed() throws Exception {
    String withoutProtobuf =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.contains("protobuf-java"))
            .collect(Collectors.joining(File.pathSeparator));
    assertThatThrownBy(() ->
            run(
                JAVA,
                "-cp",
                withoutProtobuf,
                Application.class.getName(),
                "jdbc:massif:embedded:mem:x"))
        .hasMessageContaining("java.sql.SQLException: cannot start an embedded server: a library")
        .hasMessageContaining(
            "wrong version: java.lang.ClassNotFoundException: com.google.protobuf");
  }

  @Test
  void noDependencyIsALoggingBinding() {
    ClassLoader loader = getClass().getClassLoader();
    assertThat(loader.getResource("org/slf4j/LoggerFactory.class")).isNotNull();
    assertThat(loader.getResource("META-INF/services/org.slf4j.spi.SLF4JServiceProvider")).isNull();
    assertThat(loader.getResource("org/slf4j/impl/StaticLoggerBinder.class")).isNull();
    assertThat(loader.getResource("META-INF/services/ch.qos.logback.classic.spi.Configurator"))
        .as("it would replace the configuration of an application's Logback")
        .isNull();
  }

  @Test
  void anOlderJdkIsToldWhichOneIsNeeded() throws Exception {
    Optional<Path> older = olderJdk();
    assumeTrue(older.isPresent(), "no JDK 17 or 21 is installed beside " + JAVA);
    Path source =
        Files.writeString(
            folder.resolve("Old.java"),
            """
            class Old {
              public static void main(String[] arguments) {
                try {
                  io.massifdb.embedded.EmbeddedDatabase.open("jdbc:massif:embedded:mem:x");
                } catch (java.sql.SQLException e) {
                  System.out.println(e.getMessage());
                }
              }
            }
            """);
    assertThat(run(older.orElseThrow(), source.toString()).out())
        .singleElement()
        .asString()
        .matches("an embedded MassifDB needs Java 25 or later, and this .* on Java (17|21) .*");
  }

  private static Optional<Path> olderJdk() throws IOException {
    try (Stream<Path> homes = Files.list(JAVA.resolve(".."))) {
      for (Path home : homes.toList()) {
        Path release = home.resolve("release");
        if (Files.exists(home.resolve("bin/javac"))
            && Files.exists(release)
            && Files.readString(release).matches("(?s).*JAVA_VERSION=\"(17|21)\\b.*")) {
          return Optional.of(home);
        }
      }
      return Optional.empty();
    }
  }

  /// The class path goes through the environment, so that the JVM gets no option at all.
  private Output run(Path javaHome, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(javaHome.resolve("bin/java").toString()));
    command.addAll(List.of(arguments));
    Path out = folder.resolve("out");
    Path err = folder.resolve("err");
    Path work = Files.createDirectory(folder.resolve("work"));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(work.toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    builder.environment().keySet().removeIf(name -> name.matches(".*JAVA.*_OPTIONS"));
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("the JVM exits by itself").isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue()).as(Files.readString(err)).isZero();
    assertThat(work).isEmptyDirectory();
    return new Output(Files.readAllLines(out), Files.readAllLines(err));
  }
}
