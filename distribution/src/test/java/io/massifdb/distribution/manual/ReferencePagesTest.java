package io.massifdb.distribution.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// The pages of docs/reference are what the code says; `-Dmassif.record=true` writes them.
class ReferencePagesTest {
  private static final Path FOLDER = Path.of("../docs/reference");

  @Test
  void commands() throws Exception {
    check("commands.md", CommandReference.page());
  }

  @Test
  void testTools() throws Exception {
    check("tools.md", CommandReference.toolsPage());
  }

  @Test
  void sessionSettings() throws Exception {
    check("settings.md", SettingReference.page());
  }

  @Test
  void clusterSettings() throws Exception {
    check("cluster-settings.md", ClusterSettingReference.page());
  }

  @Test
  void driverProperties() throws Exception {
    check("driver-properties.md", DriverReference.page());
  }

  @Test
  void metrics() throws Exception {
    check("metrics.md", MetricReference.page());
  }

  private static void check(String name, Page page) throws IOException {
    Path file = FOLDER.resolve(name);
    if (Boolean.getBoolean("massif.record")) {
      Files.createDirectories(FOLDER);
      Files.writeString(file, page.text());
    }
    assertThat(file)
        .as("%s is stale; ./massif test ReferencePagesTest -Dmassif.record=true writes it", file)
        .hasContent(page.text());
  }
}
