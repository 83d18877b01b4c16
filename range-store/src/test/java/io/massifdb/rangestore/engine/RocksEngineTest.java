package io.massifdb.rangestore.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RocksEngineTest extends EngineContract {
  static final RocksSettings SMALL = new RocksSettings(8 << 20, 8 << 20, 1);
  private static final RocksSettings ROOMY = new RocksSettings(64 << 20, 64 << 20, 1);

  @TempDir Path folder;
  private int copies;

  @Override
  Engine openEngine() {
    return RocksEngine.open(folder.resolve("store"), SMALL);
  }

  /// A copy of the files while the engine is open is what a crash would leave.
  @Override
  Engine reopenAfterFlush(Engine open) {
    Path copy = copy();
    open.close();
    return RocksEngine.open(copy, SMALL);
  }

  private Path copy() {
    Path target = folder.resolve("copy" + copies++);
    try (Stream<Path> files = Files.list(folder.resolve("store"))) {
      Files.createDirectory(target);
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    return target;
  }

  @Test
  void statisticsFollowWritesAndFlushes() {
    assertThat(engine.statistics().orElseThrow().fileBytes()).isZero();
    put(Family.DATA, "a".repeat(100_000));
    engine.flush();

    var statistics = engine.statistics().orElseThrow();
    assertThat(statistics.writtenBytes()).isBetween(200_000L, 201_000L);
    assertThat(statistics.levelZeroFiles()).isOne();
    assertThat(statistics.fileBytes()).isPositive();
    assertThat(statistics.compactionWrittenBytes())
        .isBetween(statistics.fileBytes() - 4096, statistics.fileBytes() + 4096);
    assertThat(statistics.cacheCapacityBytes()).isEqualTo(SMALL.cacheBytes());
    assertThat(statistics.backgroundErrors()).isZero();
  }

  @Test
  void aReaderThatComesLateIsRefusedAndDoesNotEndTheProcess() {
    put(Family.DATA, "a");
    CompletableFuture<Void> reading = new CompletableFuture<>();
    CompletableFuture<Void> reader =
        CompletableFuture.runAsync(() -> {
          while (true) {
            engine.get(Family.DATA, "a".getBytes(UTF_8));
            reading.complete(null);
          }
        });
    reading.join();
    engine.close();
    assertThatThrownBy(reader::join)
        .hasCauseInstanceOf(IllegalStateException.class)
        .hasMessageContaining("closed");
    try (Engine again = openEngine()) {
      assertThat(list(again, Family.DATA, LOWEST, HIGHEST)).containsExactly("a=va");
    }
  }

  @Test
  void whatWasNotFlushedIsLostInAllFamiliesTogether() {
    put(Family.DATA, "a");
    engine.flush();
    put(Family.DATA, "b");
    put(Family.META, "m");
    try (Engine crashed = RocksEngine.open(copy(), SMALL)) {
      assertThat(list(crashed, Family.DATA, LOWEST, HIGHEST)).containsExactly("a=va");
      assertThat(list(crashed, Family.META, LOWEST, HIGHEST)).isEmpty();
    }
  }

  /// RocksDB's own wait ends with the earlier flush if the later one leaves families out. Whether
  /// it does depends on addresses in memory, so the test opens several engines.
  @Test
  void aFlushIsDurableAlthoughAnEarlierOneIsRunning() {
    for (int round = 0; round < 12; round++) {
      Path store = folder.resolve("round" + round);
      try (RocksEngine busy = RocksEngine.open(store, ROOMY)) {
        startLongFlush(busy);
        Family family = round % 2 == 0 ? Family.DATA : Family.META;
        write(busy, family, "late");
        busy.flush();
        try (Engine crashed = RocksEngine.openDamaged(store, SMALL)) {
          assertThat(crashed.get(family, "late".getBytes(UTF_8))).isNotNull();
        }
      }
    }
  }

  /// A file that overlaps unflushed keys makes RocksDB flush, with the same faulty wait.
  @Test
  void aFileIsIngestedAlthoughAFlushIsRunning() {
    byte[] key = "late".getBytes(UTF_8);
    byte[] value = "ingested".getBytes(UTF_8);
    for (int round = 0; round < 12; round++) {
      try (RocksEngine busy = RocksEngine.open(folder.resolve("round" + round), ROOMY)) {
        byte[] file = busy.buildFile(sink -> sink.accept(key, value));
        startLongFlush(busy);
        write(busy, Family.DATA, "late");
        busy.ingest(file);
        assertThat(busy.get(Family.DATA, key)).isEqualTo(value);
      }
    }
  }

  /// Leaves the families with different numbers of flushes behind them, as in a store at work.
  private static void startLongFlush(Engine engine) {
    for (int i = 0; i < 2; i++) {
      write(engine, Family.DATA, "early");
      write(engine, Family.META, "early");
      engine.flush();
    }
    WriteBatch many = new WriteBatch();
    for (int i = 0; i < 50_000; i++) {
      many.put(Family.DATA, ("key" + i).getBytes(UTF_8), new byte[20]);
    }
    engine.write(many);
    for (Family family : Family.values()) {
      write(engine, family, "early");
    }
    engine.startFlush();
  }

  private static void write(Engine engine, Family family, String key) {
    WriteBatch batch = new WriteBatch();
    batch.put(family, key.getBytes(UTF_8), new byte[1]);
    engine.write(batch);
  }

  @Test
  void aLockedDirectoryIsNamed() {
    assertThatThrownBy(() -> RocksEngine.open(folder.resolve("store"), SMALL))
        .isInstanceOf(EngineFailure.class)
        .hasMessageContaining("in use by another process");
  }

  /// Both "block" and the folder's name contain the word "lock".
  @Test
  void aBadBlockIsNoLockedDirectory() throws IOException {
    Path store = folder.resolve("lock");
    try (RocksEngine first = RocksEngine.open(store, SMALL)) {
      ManyFiles.ingest(first, 1);
    }
    Path file = sstFiles(store).getFirst();
    byte[] content = Files.readAllBytes(file);
    // The last block ends with its checksum, in front of a footer of 53 bytes.
    content[content.length - 55] ^= 1;
    Files.write(file, content);
    assertThatThrownBy(() -> RocksEngine.open(store, SMALL))
        .hasMessageContainingAll("is damaged", "block checksum mismatch");
  }

  /// RocksDB itself looks at only a few of the files when it opens.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anyFileThatIsMissingOrCutShortIsFoundAtTheStart(boolean missing) throws IOException {
    Path store = folder.resolve("many");
    try (RocksEngine first = RocksEngine.open(store, SMALL)) {
      ManyFiles.ingest(first, 40);
    }
    List<Path> files = sstFiles(store);
    for (Path file : List.of(files.getFirst(), files.get(30), files.get(39))) {
      byte[] content = Files.readAllBytes(file);
      Files.delete(file);
      if (!missing) {
        Files.write(file, Arrays.copyOf(content, content.length - 1));
      }
      assertThatThrownBy(() -> RocksEngine.open(store, SMALL))
          .isInstanceOfSatisfying(
              EngineFailure.class, e -> assertThat(e.isCorruption()).as("%s", e).isTrue());
      Files.write(file, content);
    }
    RocksEngine.open(store, SMALL).close();
  }

  private static List<Path> sstFiles(Path store) throws IOException {
    return Folders.list(store).stream()
        .filter(f -> f.toString().endsWith(".sst"))
        .sorted()
        .toList();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void aStoreMayHaveMoreFilesThanItsProcessHasDescriptors() throws Exception {
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder(
                "sh",
                "-c",
                "ulimit -n 256 && exec \"$@\"",
                "limited",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                ManyFiles.class.getName(),
                folder.resolve("large").toString(),
                "300")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      int status = process.waitFor();
      assertThat(status).as("%s", Files.readString(output)).isZero();
    } finally {
      process.destroyForcibly();
    }
    assertThat(sstFiles(folder.resolve("large"))).hasSizeGreaterThanOrEqualTo(300);
  }

  @Test
  void aDamagedDirectoryIsNamed() throws IOException {
    put(Family.DATA, "a");
    engine.flush();
    Path damaged = copy();
    List<Path> manifests;
    try (Stream<Path> files = Files.list(damaged)) {
      manifests = files.filter(f -> f.getFileName().toString().startsWith("MANIFEST")).toList();
    }
    for (Path manifest : manifests) {
      byte[] content = Files.readAllBytes(manifest);
      content[content.length / 3] ^= 0x55;
      Files.write(manifest, content);
    }
    assertThatThrownBy(() -> RocksEngine.open(damaged, SMALL))
        .isInstanceOf(EngineFailure.class)
        .hasMessageContaining("damaged");
  }
}
