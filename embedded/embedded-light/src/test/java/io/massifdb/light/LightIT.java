package io.massifdb.light;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Applications in other JVMs, with the jars that a dependency on this module gives them.
class LightIT {
  private static final String JARS = System.getProperty("massif.light.jars");
  private static final String MEMORY = "jdbc:massif:embedded:mem:x";
  private static final Pattern OF_TESTS =
      Pattern.compile(
          "(junit|jqwik|assertj|awaitility|hamcrest|byte-buddy|opentest4j|apiguardian|surefire)-.*"
              + "|jqwik.*");

  @TempDir private static Path folder;

  /// The classifier of this platform.
  private static String own;

  /// Prints the first value or the error of each statement.
  static final class Application {
    private Application() {}

    static void main(String[] arguments) {
      // This throws if a driver of Calcite lacks a library, which DriverManager would hide.
      ServiceLoader.load(Driver.class).forEach(_ -> {});
      try (Connection connection = DriverManager.getConnection(arguments[0]);
          Statement statement = connection.createStatement()) {
        for (String sql : List.of(arguments).subList(1, arguments.length)) {
          try (ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null) {
            System.out.println(rows != null && rows.next() ? rows.getString(1) : "done");
          } catch (SQLException e) {
            System.out.println(e.getSQLState() + " " + e.getMessage());
          }
        }
      } catch (SQLException e) {
        System.out.println(e.getSQLState() + " " + e.getMessage());
      }
    }
  }

  @BeforeAll
  static void withoutAClassifierTheErrorSaysWhichOneToTake() throws Exception {
    String error = run(classPath(jar("")), MEMORY).getFirst();
    assertThat(error).matches("08001 .*io.massifdb:embedded-light:.* with the classifier \\S+, .*");
    own = error.replaceAll(".* classifier |, .*", "");
  }

  @Test
  void theJarOfThisPlatformRunsAFolderAndNamesWhatItLacks() throws Exception {
    String bcrypt =
        "0A000 ERROR: Blowfish hashes need the dependency org.bouncycastle:bcprov-jdk18on on the"
            + " class path";
    String pgp =
        "0A000 ERROR: the PGP functions need the dependency org.bouncycastle:bcpg-jdk18on on the"
            + " class path";
    List<Path> jars = classPath(jar("-" + own));
    assertThat(
            run(
                jars,
                "jdbc:massif:embedded:file:" + folder.resolve("data"),
                "CREATE EXTENSION pgcrypto",
                "SELECT crypt('a', gen_salt('bf'))",
                "SELECT pgp_sym_encrypt('a', 'b')",
                "SELECT pgp_sym_decrypt('a', 'b')",
                "SELECT pgp_pub_decrypt('a', 'b')",
                "SELECT pgp_key_id('a')",
                "SELECT armor('a')",
                "SELECT armor('a', '{b}', '{c}')",
                "SELECT dearmor('a')",
                "SELECT * FROM pgp_armor_headers('a')",
                "SELECT length(crypt('a', gen_salt('md5')))",
                "SELECT length(digest('a', 'sha256') || encrypt('a', 'b', 'aes'))",
                "SELECT to_tsvector('english', 'the running dogs')"))
        .containsExactly(
            "done", bcrypt, pgp, pgp, pgp, pgp, pgp, pgp, pgp, pgp, "34", "48", "'dog':3 'run':2");

    long bytes = jars.stream().mapToLong(jar -> jar.toFile().length()).sum();
    System.out.printf("embedded-light has %d jars of %.1f MB%n", jars.size(), bytes / 1e6);
    assertThat(jars).allMatch(Files::isRegularFile).hasSizeLessThanOrEqualTo(72);
    assertThat(bytes).isLessThan(71_000_000);
  }

  @Test
  void theJarOfAnotherPlatformIsRefused() throws Exception {
    Path other = jar(own.startsWith("osx") ? "-linux-x86_64" : "-osx-aarch_64");
    assertThat(run(classPath(other), MEMORY))
        .singleElement()
        .asString()
        .contains("08001", "io.massifdb:embedded-light", "with the classifier " + own);
  }

  @Test
  void theConsoleNamesWhatItLacks() throws Exception {
    assertThat(run(classPath(jar("-" + own)), MEMORY + "?massif.httpPort=1"))
        .singleElement()
        .asString()
        .contains("08001", "massif.httpPort needs", "jackson-databind", "org.webjars.npm:uplot");
  }

  @Test
  void eachJarHasOneNativeLibrary() throws Exception {
    List<String> libraries = new ArrayList<>();
    for (String system : List.of("linux-%s", "linux-%s-musl", "osx-%s")) {
      libraries.add(library(system.formatted("x86_64")));
      libraries.add(library(system.formatted("aarch_64")));
    }
    libraries.add(library("windows-x86_64"));
    assertThat(libraries).doesNotHaveDuplicates();
  }

  private static String library(String classifier) throws Exception {
    try (ZipFile zip = new ZipFile(jar("-" + classifier).toFile())) {
      List<String> libraries =
          zip.stream().map(ZipEntry::getName).filter(it -> it.startsWith("librocksdb")).toList();
      assertThat(libraries).as(classifier).hasSize(1);
      return libraries.getFirst();
    }
  }

  private static Path jar(String suffix) {
    return Path.of(JARS + suffix + ".jar");
  }

  private static List<Path> classPath(Path light) {
    Stream<Path> dependencies =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(each -> !each.startsWith(light.getParent()))
            .filter(each -> !OF_TESTS.matcher(each.getFileName().toString()).matches());
    return Stream.concat(Stream.of(light), dependencies).toList();
  }

  private static List<String> run(List<Path> jars, String... arguments) throws Exception {
    List<String> classPath = new ArrayList<>(jars.stream().map(Path::toString).toList());
    classPath.add(Path.of(JARS).resolveSibling("test-classes").toString());
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                String.join(File.pathSeparator, classPath),
                Application.class.getName()));
    command.addAll(List.of(arguments));
    Path out = folder.resolve("out");
    Path err = folder.resolve("err");
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(out.toFile())
            .redirectError(err.toFile())
            .start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("the JVM exits").isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue()).as(Files.readString(err)).isZero();
    return Files.readAllLines(out);
  }
}
