package io.massifdb.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.massifdb.jdbc.MassifDriver;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A program written for the driver of the last release still links and compiles, says japicmp.
/// That driver is compiled from the Git history, so the check needs no stored jar and no network.
@Tag("slow")
class DriverApiTest {
  /// The commit of the last release; a release moves it.
  private static final String RELEASE =
      Repository.read(Repository.root().resolve(".ci/last-release")).strip();

  private static final String GENERATOR = "jdbc-driver/src/build/GenerateForwarders.java";

  @TempDir private static Path directory;

  private static Path sources;
  private static Path current;

  @BeforeAll
  static void readTheRelease() throws Exception {
    if (!git("cat-file", "-e", RELEASE)) {
      String message =
          "SKIPPED: the driver's API is not checked: Git is missing, or the history has no commit "
              + RELEASE
              + " (in a shallow clone, run git fetch --unshallow)";
      System.out.println(message);
      abort(message);
    }
    sources = directory.resolve("release.zip");
    assertThat(git("archive", "--output=" + sources, RELEASE, "jdbc-driver/src"))
        .as("git archive succeeds")
        .isTrue();
    Path built =
        Path.of(MassifDriver.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    current = Files.isDirectory(built) ? jar(built) : built;
  }

  @Test
  void programsOfTheLastReleaseKeepWorking() throws Exception {
    assertThat(incompatibilities(release(UnaryOperator.identity()))).isEmpty();
  }

  /// Had the release had one more method, today's driver would have removed it.
  @Test
  void aRemovedMethodIsFound() throws Exception {
    String head = "public final class MassifDataSource implements DataSource {";
    Path richer = release(source -> source.replace(head, head + " public void vanished() {}"));
    assertThat(incompatibilities(richer))
        .contains("io.massifdb.jdbc.MassifDataSource")
        .containsPattern("REMOVED METHOD: .* vanished\\(\\)");
  }

  /// The report of japicmp on the classes with an incompatible change; empty without any.
  private static String incompatibilities(Path release) {
    Options options = Options.newDefault();
    options.setAccessModifier(AccessModifier.PROTECTED);
    options.setOutputOnlyModifications(true);
    JApiCmpArchive before = new JApiCmpArchive(release.toFile(), "release");
    JApiCmpArchive after = new JApiCmpArchive(current.toFile(), "current");
    options.getOldArchives().add(before);
    options.getNewArchives().add(after);
    JarArchiveComparatorOptions comparison = JarArchiveComparatorOptions.of(options);
    // Supertypes of new classes may be in optional libraries, which this module does not have.
    comparison.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    List<JApiClass> classes = new JarArchiveComparator(comparison).compare(before, after);
    assertThat(classes)
        .extracting(JApiClass::getFullyQualifiedName)
        .contains(MassifDriver.class.getName());
    new OutputFilter(options).filter(classes);
    classes.removeIf(type -> type.isBinaryCompatible() && type.isSourceCompatible());
    classes.removeIf(type -> type.getFullyQualifiedName().startsWith("io.massifdb.jdbc.internal."));
    return classes.isEmpty() ? "" : new StdoutOutputGenerator(options, classes).generate();
  }

  private static Path release(UnaryOperator<String> edit) throws Exception {
    Path folder = Files.createTempDirectory(directory, "release");
    Path classes = folder.resolve("classes");
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-encoding", "UTF-8", "-d", classes.toString()));
    arguments.addAll(List.of("-implicit:none", "-cp", System.getProperty("java.class.path")));
    try (FileSystem zip = FileSystems.newFileSystem(sources);
        Stream<Path> files = Files.walk(zip.getPath("jdbc-driver/src/main/java"))) {
      if (Files.exists(zip.getPath(GENERATOR))) {
        Path generated = generate(zip.getPath(GENERATOR), folder);
        arguments.addAll(List.of("-sourcepath", generated.toString(), "-Xprefer:source"));
      }
      for (Path file : files.filter(DriverApiTest::isCompared).toList()) {
        Path copy = folder.resolve(file.toString());
        Files.createDirectories(copy.getParent());
        Files.writeString(copy, edit.apply(Files.readString(file)));
        arguments.add(copy.toString());
      }
    }
    run("javac", arguments.toArray(String[]::new));
    return jar(classes);
  }

  /// A release is compiled against the `Forwarding...` classes of its own generator.
  private static Path generate(Path generator, Path folder) throws Exception {
    Path copy = Files.copy(generator, folder.resolve("GenerateForwarders.java"));
    Path generated = folder.resolve("generated");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process process =
        new ProcessBuilder(java, copy.toString(), generated.toString(), "17")
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return generated;
  }

  /// Only Spring calls the package `spring`, and this module has no Spring to compile it.
  private static boolean isCompared(Path file) {
    return file.toString().endsWith(".java") && !file.getParent().endsWith("spring");
  }

  private static Path jar(Path classes) throws IOException {
    Path jar = Files.createTempDirectory(directory, "jar").resolve("driver.jar");
    run("jar", "--create", "--file", jar.toString(), "-C", classes.toString(), ".");
    return jar;
  }

  private static void run(String tool, String... arguments) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    int status = ToolProvider.findFirst(tool).orElseThrow().run(writer, writer, arguments);
    assertThat(status).as("%s: %s", tool, output).isZero();
  }

  private static boolean git(String... arguments) throws InterruptedException {
    ProcessBuilder git =
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
            .directory(Repository.root().toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try {
      return git.start().waitFor() == 0;
    } catch (IOException _) {
      return false;
    }
  }
}
