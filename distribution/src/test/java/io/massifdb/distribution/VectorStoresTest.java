package io.massifdb.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Program;
import io.massifdb.jdbc.MassifDriver;
import io.massifdb.server.embedded.EmbeddedCluster;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The pgvector stores of Spring AI and LangChain4j, in a process of their own, get the answers
/// that they get from pgvector. `-Dmassif.record.pgvector=URL` records those again, in an empty
/// database at a JDBC URL that names the user.
@Tag("slow")
@Timeout(300)
class VectorStoresTest {
  private static final Path SOURCES = Path.of("src/test/vector-stores").toAbsolutePath();
  private static final Path ANSWERS = SOURCES.resolve("pgvector.txt");

  /// With this setting pgvector misses no neighbour in a small table. MassifDB does not get it.
  private static final String EXHAUSTIVE = "&options=-c%20ivfflat.probes=100";

  @TempDir static Path directory;

  private static String classPath = "";

  @BeforeAll
  static void resolveAndRecord() throws Exception {
    var driver = MassifDriver.class.getProtectionDomain().getCodeSource().getLocation();
    classPath =
        MavenClassPath.resolve(SOURCES.resolve("class-path.xml"), directory)
            + File.pathSeparator
            + Path.of(driver.toURI());
    String pgvector = System.getProperty("massif.record.pgvector");
    if (pgvector != null) {
      Files.writeString(ANSWERS, answers(pgvector + EXHAUSTIVE));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgresql", "massif"})
  void bothStoresGetTheAnswersOfPgvector(String driver) throws Exception {
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null)) {
      String url =
          "jdbc:%s://127.0.0.1:%d/massif?user=massif".formatted(driver, cluster.sqlPort(0));
      Path actual = Files.writeString(directory.resolve(driver + ".txt"), answers(url));
      assertThat(actual).usingCharset(UTF_8).hasSameTextualContentAs(ANSWERS, UTF_8);
    }
  }

  private static String answers(String url) throws Exception {
    return Program.run(
                directory,
                Map.of(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dstdout.encoding=UTF-8",
                "-cp",
                classPath,
                SOURCES.resolve("UseVectorStores.java").toString(),
                url)
            .succeeded()
        + "\n";
  }
}
