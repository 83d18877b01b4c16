package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.jdbc.MassifDriver;
import io.massifdb.sqlengine.session.resources.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The top pom has the product's version, and every other place that states it agrees.
class VersionTest {
  private static final String VERSION =
      found(Repository.root().resolve("pom.xml"), "(?m)^  <version>(.*)</version>").getFirst();
  private static final String NUMBER = VERSION.replace("-SNAPSHOT", "");

  @Test
  void theServerReportsIt() {
    assertThat(Version.NUMBER).as("Version.NUMBER").isEqualTo(NUMBER);
  }

  @Test
  void theDriverReportsIt() {
    MassifDriver driver = new MassifDriver();
    assertThat(NUMBER)
        .as("MassifDriver.MAJOR and MINOR")
        .startsWith(driver.getMajorVersion() + "." + driver.getMinorVersion() + ".");
  }

  @Test
  void theExamplesUseIt() {
    allState("pom.xml", "<massif\\.version>(\\d.*?)<");
  }

  @Test
  void theKubernetesImageHasIt() {
    allState("kustomization.yaml", "newTag: \"(.*)\"");
  }

  @Test
  void theManualUsesIt() {
    allState(".md", "(?:massif-|massifdb:)(\\d+\\.\\d+\\.\\d+(?:-SNAPSHOT)?)");
    allState(
        ".md", "io\\.massifdb</groupId>\\s*<artifactId>[^<]*</artifactId>\\s*<version>(\\d.*?)<");
  }

  private static void allState(String suffix, String pattern) {
    List<String> mentions = new ArrayList<>();
    for (Path file : Repository.files(suffix)) {
      found(file, pattern).forEach(it -> mentions.add(Repository.name(file) + ": " + it));
    }
    assertThat(mentions).isNotEmpty().allMatch(it -> it.endsWith(": " + VERSION), VERSION);
  }

  private static List<String> found(Path file, String pattern) {
    return Pattern.compile(pattern)
        .matcher(Repository.read(file))
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
