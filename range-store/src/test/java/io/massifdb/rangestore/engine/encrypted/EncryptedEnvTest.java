package io.massifdb.rangestore.engine.encrypted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.rangestore.engine.TestKeys;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class EncryptedEnvTest {
  @TempDir Path folder;
  private final KeyRing ring = TestKeys.ring();

  /// This fails after an upgrade of RocksDB. ADR 0115 says what to do then.
  @Test
  void onlyTheKnownLibraryIsAccepted() throws IOException {
    assertThat(EncryptedEnv.obstacle()).isEmpty();
    assertThat(RocksLibrary.ofFile(Files.writeString(folder.resolve("other.so"), "other")))
        .contains("is another one");
    assertThat(RocksLibrary.ofPlatform("Linux", "aarch64")).contains("this is Linux on aarch64");
    assertThat(RocksLibrary.ofPlatform("Mac OS X", "amd64")).contains("encrypted volume");
  }

  @Test
  void anExceptionInAnUpcallIsAnInputError() throws IOException {
    Path foreign =
        Files.write(folder.resolve("1.sst"), EncryptedFiles.encrypt(TestKeys.ring(), new byte[99]));
    try (EncryptedEnv encrypted = EncryptedEnv.open(ring, folder);
        Options options = new Options().setEnv(encrypted.env());
        SstFileReader reader = new SstFileReader(options)) {
      assertThatThrownBy(() -> reader.open(foreign.toString()))
          .hasMessageContaining("under data key")
          .isInstanceOfSatisfying(
              RocksDBException.class,
              e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.IOError));
    }
  }

  @Test
  void aKeyStreamIsNeverUsedTwice() {
    assertThat(EncryptedEnv.obstacle()).isEmpty();
    long created = CipherStreams.create(ring.newFileKey(), true);
    long reopened = CipherStreams.create(ring.newFileKey(), false);
    try (Arena arena = Arena.ofConfined()) {
      long data = arena.allocate(10).address();
      int start = KeyRing.HEADER_BYTES;
      CipherStreams.encrypt(created, start, data, 10);
      assertThatThrownBy(() -> CipherStreams.encrypt(created, start + 9, data, 10))
          .hasMessageContaining("only append");
      CipherStreams.encrypt(created, start + 10, data, 10);
      assertThatThrownBy(() -> CipherStreams.encrypt(reopened, start, data, 10))
          .hasMessageContaining("only append");
    } finally {
      CipherStreams.delete(created);
      CipherStreams.delete(reopened);
    }
  }

  @Test
  void aClosedDatabaseLeavesNoStreams() throws IOException, RocksDBException {
    try (EncryptedEnv encrypted = EncryptedEnv.open(ring, folder);
        Options options = new Options().setEnv(encrypted.env()).setCreateIfMissing(true)) {
      int before = CipherStreams.openCount();
      try (RocksDB database = RocksDB.open(options, folder.toString())) {
        database.put(new byte[1], new byte[1]);
        database.compactRange();
        assertThat(CipherStreams.openCount()).isGreaterThan(before);
      }
      assertThat(CipherStreams.openCount()).isEqualTo(before);
    }
  }

  /// Without the guards, the first two never end, and the JVM aborts in the last two.
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "exit, 7, -XX:TieredStopAtLevel=1",
    "halt, 8, -XX:TieredStopAtLevel=1",
    "return, 0, -XX:TieredStopAtLevel=1",
    "overflow, 9, -XX:TieredStopAtLevel=1",
    "overflow, 9, -XX:TieredStopAtLevel=4"
  })
  void theProcessEndsAsItShould(String ending, int code, String compiler) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", compiler));
    command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-XX:-CreateCoredumpOnCrash"));
    command.addAll(List.of("-Djava.io.tmpdir=" + folder, "-XX:ErrorFile=" + folder.resolve("err")));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(EndingProcess.class.getName(), ending, folder.toString()));
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(30, TimeUnit.SECONDS)).as("the process has ended").isTrue();
      assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(code);
    } finally {
      process.destroyForcibly();
    }
  }
}
