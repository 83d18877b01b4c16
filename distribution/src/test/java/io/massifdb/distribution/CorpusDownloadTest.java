package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `InstallIT` downloads the real jar.
class CorpusDownloadTest {
  @TempDir private Path directory;

  @Test
  void anotherJarIsNotKept() throws IOException {
    Path served = directory.resolve(CorpusDownload.JAR);
    Files.createDirectories(served.getParent());
    Files.writeString(served, "the login page of a proxy");
    Path file = directory.resolve("corpus.jar");
    assertThatIOException()
        .isThrownBy(() -> CorpusDownload.download(directory.toUri().toString(), file))
        .withMessageContaining("SHA-256");
    assertThat(file).doesNotExist();
  }

  @Test
  void launcherAndBuildNameTheSameVersion() {
    String version = Path.of(CorpusDownload.JAR).getParent().getFileName().toString();
    assertThat(Repository.read(Repository.root().resolve("distribution/src/main/launcher/massif")))
        .containsPattern("(?m)^corpus_version=" + Pattern.quote(version) + "$");
    assertThat(Repository.read(Repository.root().resolve("pom.xml")))
        .contains("<sql-logic-test.version>" + version + "<");
  }
}
