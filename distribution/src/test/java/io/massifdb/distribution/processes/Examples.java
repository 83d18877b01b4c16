package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Builds copies of the projects in `examples/` against a Maven repository folder.
final class Examples implements AutoCloseable {
  private static final Path USERS_REPOSITORY =
      Path.of(System.getProperty("massif.localRepository"));

  private final Path directory;
  private final Path localRepository;
  private final List<Path> links = new ArrayList<>();

  /// Its local repository shares the user's downloads through links, but for `io.massifdb`: that
  /// group is neither taken from there nor left there.
  Examples(Path directory) throws IOException {
    this.directory = directory;
    this.localRepository = directory.resolve("local-repository");
    linkAllBut("io", USERS_REPOSITORY, localRepository);
    linkAllBut("massifdb", USERS_REPOSITORY.resolve("io"), localRepository.resolve("io"));
  }

  private void linkAllBut(String name, Path from, Path to) throws IOException {
    Files.createDirectories(to);
    for (Path each : list(from)) {
      if (!each.endsWith(name)) {
        links.add(Files.createSymbolicLink(to.resolve(each.getFileName()), each));
      }
    }
  }

  /// Runs `mvn verify` on each one, which must run tests.
  void verify(Path examples, Path repository, String version) throws Exception {
    List<Path> projects =
        list(examples).stream().filter(each -> Files.exists(each.resolve("pom.xml"))).toList();
    assertThat(projects)
        .extracting(each -> each.getFileName().toString())
        .contains("jdbc-hikari", "spring-boot");
    for (Path project : projects) {
      Path pom = copy(project).resolve("pom.xml");
      // As docs/guide/install.md tells users.
      String added =
          "<repositories><repository><id>massif</id><url>"
              + repository.toUri()
              + "</url></repository></repositories></project>";
      Files.writeString(pom, Files.readString(pom).replace("</project>", added));
      Map<String, String> environment =
          Map.of(
              "JAVA_HOME",
              System.getProperty("java.home"),
              "MAVEN_OPTS",
              "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC",
              // An option of this build, such as one to ignore failures, must not reach theirs.
              "MAVEN_ARGS",
              "");
      String[] command = {
        "mvn",
        "-B",
        "-ntp",
        "--strict-checksums",
        "-Dmaven.repo.local=" + localRepository,
        "-Dmassif.version=" + version,
        "--file=" + pom,
        "verify"
      };
      assertThat(Program.run(directory, environment, command).succeeded())
          .containsPattern("Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0");
    }
  }

  private Path copy(Path project) throws IOException {
    Path copy = directory.resolve(project.getFileName());
    try (Stream<Path> files = Files.walk(project)) {
      for (Path file : files.filter(each -> !each.startsWith(project.resolve("target"))).toList()) {
        Files.copy(file, copy.resolve(project.relativize(file)));
      }
    }
    return copy;
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    }
  }

  /// No clean-up of the directory may follow a link into the user's repository.
  @Override
  public void close() throws IOException {
    for (Path link : links) {
      Files.delete(link);
    }
  }
}
