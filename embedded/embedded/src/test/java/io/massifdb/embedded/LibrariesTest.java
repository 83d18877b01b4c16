package io.massifdb.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The libraries that this module gives an application: no more than it needs, and no fewer.
class LibrariesTest {
  private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
  private static final Pattern BUILT = Pattern.compile("((embedded|testing)/)?[^/]+/target/.*");
  private static final List<Path> CLASS_PATH =
      Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
          .map(Path::of)
          .filter(Files::exists)
          .toList();

  private static final Pattern OF_TESTS =
      Pattern.compile("(junit|jqwik|assertj|byte-buddy|opentest4j|apiguardian|surefire)-.*");

  private static final Pattern DROPPED =
      Pattern.compile(
          "(aggdesigner|avatica-metrics|checker-qual|commons-(dbcp2|io|logging|pool2)|error_prone"
              + "|http(client|core)|j2objc|jackson-dataformat|jakarta|json-simple|jts-io|lucene-core"
              + "|memory|picocli|proj4j|sketches|snakeyaml|uzaygezen).*");

  /// The commands of `massif`, which an application never starts.
  private static final Pattern COMMANDS =
      Pattern.compile(
          "io/massifdb/server/(Main|command/|memory/(HeapOption|MemoryOptions)|trace/OtlpTracer).*");

  /// `NodeDestinations` looks for the SDK of S3 first, and only `massif start` sends traces.
  /// `KernelChoice` takes the plain kernels in a JVM without the Vector API.
  private static final Pattern GUARDED =
      Pattern.compile(
          "io/massifdb/(server/(seam/archive/S3|trace/OtlpTracer)|expression/distance/Simd).*");

  /// Netty and Prometheus use these if they find them, and only Spring calls our initialiser.
  private static final Pattern OPTIONAL =
      Pattern.compile(
          "(io/netty/internal/tcnative|io/opentelemetry|org/apache/(commons/logging|log4j|logging)"
              + "|org/bouncycastle/(openssl|pkcs)|org/conscrypt|org/springframework)/.*");

  /// The libraries from which the build takes dependencies away.
  private static final Pattern TRIMMED = Pattern.compile("org/(apache/calcite|tartarus)/.*");

  @Test
  void theyAreFewAndSmall() {
    List<File> libraries =
        CLASS_PATH.stream()
            .filter(each -> !isOurs(each))
            .map(Path::toFile)
            .filter(each -> !OF_TESTS.matcher(each.getName()).matches())
            .toList();
    assertThat(libraries)
        .extracting(File::getName)
        .noneMatch(DROPPED.asMatchPredicate())
        .hasSizeBetween(40, 59);
    assertThat(libraries.stream().mapToLong(File::length).sum()).isLessThan(159_800_000);
  }

  /// `DriverManager` silently gives up at the first driver that does not load, and Calcite and
  /// Avatica each register one. The application would lose the drivers behind them.
  @Test
  void everyJdbcDriverLoads() {
    assertThat(ServiceLoader.load(Driver.class))
        .extracting(driver -> driver.getClass().getPackageName())
        .contains("io.massifdb.jdbc", "org.apache.calcite.jdbc", "org.postgresql");
  }

  @Test
  @Tag("slow")
  void noCodeReachesAMissingClass() throws Exception {
    CallGraph graph = new CallGraph(GUARDED.asMatchPredicate());
    for (Path entry : CLASS_PATH) {
      if (isOurs(entry) && !entry.endsWith("test-classes")) {
        classes(entry, "io/massifdb").stream()
            .filter(COMMANDS.asMatchPredicate().negate())
            .forEach(graph::enter);
      } else if (entry.getFileName().toString().startsWith("lucene-analysis")) {
        // Text search finds the stemmers by name.
        classes(entry, "org/tartarus/snowball/ext").forEach(graph::enter);
      }
    }
    Set<String> used = graph.usedClasses();
    assertThat(used)
        .contains(
            "org/tartarus/snowball/ext/YiddishStemmer",
            "org/apache/commons/math3/fraction/BigFraction");

    List<String> wrong = new ArrayList<>();
    for (String name : used) {
      if (graph.isMissing(name)) {
        if (!OPTIONAL.matcher(name).matches()) {
          wrong.add(graph.wayTo(name));
        }
      } else if (TRIMMED.matcher(name).matches()) {
        try {
          // This links the class. The verifier also loads classes for methods that never run.
          var _ =
              Class.forName(name.replace('/', '.'), false, getClass().getClassLoader())
                  .getDeclaredMethods();
        } catch (LinkageError e) {
          wrong.add(e + " in " + graph.wayTo(name));
        }
      }
    }
    assertThat(wrong).isEmpty();

    // The artifact embedded-light lacks these two, so each of their users must be guarded.
    assertThat(graph.usersOf("com/fasterxml/jackson/databind/"))
        .isNotEmpty()
        .allMatch(user -> user.startsWith("io/massifdb/server/console/"));
    assertThat(graph.usersOf("org/bouncycastle/"))
        .isNotEmpty()
        .allMatch(
            user -> user.matches("io/netty/.*|.*/function/crypto/(Armor|Pgp|PasswordHashes).*"));
  }

  /// A module is a folder of classes or a jar, in the checkout or in Maven's repository.
  private static boolean isOurs(Path entry) {
    return Files.isDirectory(entry)
        || slashed(entry).contains("/io/massifdb/")
        || (entry.startsWith(CHECKOUT)
            && BUILT.matcher(slashed(CHECKOUT.relativize(entry))).matches());
  }

  private static String slashed(Path path) {
    return path.toString().replace(File.separatorChar, '/');
  }

  private static List<String> classes(Path entry, String folder) throws IOException {
    try (FileSystem jar = Files.isDirectory(entry) ? null : FileSystems.newFileSystem(entry)) {
      Path root = jar == null ? entry : jar.getPath("/");
      if (!Files.exists(root.resolve(folder))) {
        return List.of();
      }
      try (Stream<Path> files = Files.walk(root.resolve(folder))) {
        return files
            .map(file -> slashed(root.relativize(file)))
            .filter(name -> name.endsWith(".class"))
            .map(name -> name.substring(0, name.length() - ".class".length()))
            .toList();
      }
    }
  }
}
