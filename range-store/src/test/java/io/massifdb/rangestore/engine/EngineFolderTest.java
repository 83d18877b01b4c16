package io.massifdb.rangestore.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineFolderTest {
  @Test
  void theFilesOfEachDamagedEngineAreKeptAndCanBeMovedAwayTwice(@TempDir Path data)
      throws IOException {
    EngineFolder folder = new EngineFolder(data);
    Files.writeString(Files.createDirectory(folder.path()).resolve("rows"), "first");
    for (String copy : List.of("second", "third")) {
      Files.writeString(Files.createDirectory(folder.emptyCopy()).resolve("rows"), copy);
      folder.exchange();
    }
    Path saved = Files.createDirectory(data.resolve("saved"));

    folder.moveKeptTo(saved);
    folder.moveKeptTo(saved);

    assertThat(saved.resolve("engine.damaged.1/rows")).hasContent("first");
    assertThat(saved.resolve("engine.damaged.2/rows")).hasContent("second");
    assertThat(folder.path().resolve("rows")).hasContent("third");
    assertThat(folder.kept()).hasSize(2).allSatisfy(it -> assertThat(it).isEmptyDirectory());
  }
}
