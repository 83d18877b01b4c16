package io.massifdb.server.command;

import static io.massifdb.testkit.Await.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeEncryption;
import io.massifdb.cluster.membership.NodeReport;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.engine.Folders;
import io.massifdb.rangestore.engine.RocksSettings;
import io.massifdb.server.embedded.storage.FolderStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The life of an encrypted node as its operator sees it.
@Tag("slow")
@Timeout(120)
class StoreKeyCommandsTest {
  private static final String START = "start --data @data" + Massif.FREE_PORTS;
  private static final String PLANTED = "Kq7ZxW2mYb9T";

  @TempDir Path folder;

  @Test
  void aNodeIsConvertedRotatedAndInspected() throws Exception {
    for (String key : List.of("one", "two", "three")) {
      massif("node generate-key @" + key).succeeds();
    }
    try (StartedNode node = massif(START).start()) {
      ask(node, "CREATE TABLE t AS SELECT '" + PLANTED + "'::text AS v");
      assertThat(rotate(node).fails(1)).contains("node 1 is not encrypted");
    }
    assertThat(holdsPlanted()).isTrue();
    refuseToConvert();
    cutConversionShort();

    Files.copy(folder.resolve("one"), folder.resolve("key"));
    try (StartedNode node = massif(START + " --store-key-file @key").start()) {
      assertThat(ask(node, "SELECT v FROM t")).isEqualTo(PLANTED);
      await("all files are encrypted", Duration.ofMinutes(2))
          .until(
              () -> node.process().node().condition().report(null).encryption().plainBytes() == 0);
      assertThat(holdsPlanted()).isFalse();
      assertThat(rotate(node).fails(1)).contains("which is in use");
      Files.writeString(folder.resolve("key"), "nonsense");
      assertThat(rotate(node).fails(1)).contains("was not rotated", "is not a key");
      putKeys("two", "one");
      rotate(node).succeeds();
      ask(node, "INSERT INTO t SELECT v FROM t");
    }
    assertThat(holdsPlanted()).isFalse();
    refuseWrongKeys();

    massif("debug raft-log @data --summary --store-key-file @two").succeeds();
    inspectCopiesOfTheLog();
    massif("node recover collect --data @data --out @survey --store-key-file @two").succeeds();

    // A start rotates too, and an old key is of no use afterwards.
    putKeys("three", "two");
    massif(START + " --store-key-file @key").start().close();
    assertThat(massif(START + " --store-key-file @two").fails(1)).contains("wrong store key");
    Files.delete(folder.resolve("data/format"));
    refused(START, 1, "is encrypted: give store key");
    putCommand("cat three");
    Map<String, String> environment =
        Map.of("MASSIF_STORE_KEY_COMMAND", "'" + folder.resolve("command") + "'");
    try (StartedNode node = new Massif(folder, environment, START).start()) {
      assertThat(ask(node, "SELECT count(*) FROM t")).isEqualTo("2");
      putNewKeyEachTime();
      assertThat(rotate(node).fails(1)).contains("was not rotated", "another key each time");
    }
    refused(START + " --store-key-command @command", 1, "another key each time");
  }

  /// The number of its process makes the first key differ, and the second opens the directory.
  private void putNewKeyEachTime() throws IOException {
    putCommand("printf '%064d\\n' $$; cat three");
  }

  private void putCommand(String line) throws IOException {
    Path script =
        Files.writeString(folder.resolve("command"), "#!/bin/sh\ncd \"${0%/*}\"\n" + line + "\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }

  private void inspectCopiesOfTheLog() throws IOException {
    Path kept = folder.resolve("data/before-recovery.1");
    Folders.copy(folder.resolve("data/raft"), kept.resolve("raft"));
    massif("debug raft-log @data/before-recovery.1 --summary --store-key-file @two").succeeds();
    Folders.move(kept, folder.resolve("copy"));
    assertThat(massif("debug raft-log @copy --store-key-file @two").fails(2))
        .contains("is encrypted: put the node's files");
  }

  private void refuseToConvert() throws IOException {
    Path format = folder.resolve("data/format");
    String present = Files.readString(format);
    Files.writeString(format, "6\n");
    refused(START + " --store-key-file @one", 1, "until the upgrade to format version 15");
    Files.writeString(format, present);

    Path inside = Files.copy(folder.resolve("one"), folder.resolve("data/key"));
    refused(START + " --store-key-file @data/key", 1, "lies in the data directory");
    Files.delete(inside);

    Path before = Files.createDirectory(folder.resolve("data/before-recovery.1"));
    refused(START + " --store-key-file @one", 1, "from before a recovery");
    Files.delete(before);

    refused(START + " --store-key-file @absent", 1, "does not exist");
    putNewKeyEachTime();
    refused(START + " --store-key-command @command", 1, "another key each time");
    refused(START + " --store-key-command false", 1, "exit code 1");
    refused(START + " --store-key-file @one --store-key-command true", 2, "exclude each other");
  }

  /// A link to nowhere ends the conversion before the Raft log.
  private void cutConversionShort() throws IOException {
    Path obstacle = Files.createSymbolicLink(folder.resolve("data/raft/0"), folder.resolve("none"));
    massif(START + " --store-key-file @one").fails(1);
    Files.delete(obstacle);
    Path segment = Folders.list(folder.resolve("data/raft")).getFirst();
    Files.writeString(segment.resolveSibling(segment.getFileName() + ".encrypting"), "torn");
    assertThat(Files.readString(folder.resolve("data/format"))).endsWith(" encrypting\n");
    refused(START, 1, "is encrypted: give store key");
    refused("debug raft-log @data --store-key-file @one", 2, "was cut short");
  }

  private void refuseWrongKeys() throws IOException {
    refused(START, 1, "is encrypted: give store key");
    refused(START + " --store-key-file @one", 1, "wrong store key");
    refused("debug raft-log @data", 2, "is encrypted");
    refused("node recover --data @data --yes --store-key-file @one", 1, "wrong store key");
    assertThatThrownBy(() -> new FolderStorage(folder.resolve("data"), RocksSettings.DEFAULT))
        .hasMessageContaining("is encrypted");

    Path keys = folder.resolve("data/keys");
    byte[] sound = Files.readAllBytes(keys);
    byte[] damaged = sound.clone();
    damaged[10] ^= 1;
    Files.write(keys, damaged);
    refused(START + " --store-key-file @two", 1, "is damaged");
    Files.delete(keys);
    refused(START + " --store-key-file @two", 1, "'keys' is missing");
    Files.write(keys, sound);
  }

  @Test
  void theStatusNamesPlainNodesAmongEncryptedOnes() {
    NodeReport encrypted =
        new NodeReport(false, false, false, false, null, new NodeEncryption("00ff", 1));
    StoreKeyStatus mixed = status(Map.of(new NodeId(1), encrypted, new NodeId(2), NodeReport.WELL));
    assertThat(Stream.of(1, 2, 3).map(node -> mixed.cell(new NodeId(node)).strip()))
        .containsExactly("00ff", "none", "unknown");
    assertThat(String.join(" ", mixed.notices()))
        .contains("Node 1 is being encrypted: 1 MiB", "Node 2 is not encrypted");
    StoreKeyStatus plain = status(Map.of(new NodeId(2), NodeReport.WELL));
    assertThat(plain.heading()).isEmpty();
    assertThat(plain.notices()).isEmpty();
  }

  @Test
  void aConfirmedRotationIsReportedAlsoIfTheNodeThenAnswersLate() {
    NodeReport encrypted =
        new NodeReport(false, false, false, false, null, new NodeEncryption("00ff", 0));
    StoreKeyStatus status = status(Map.of(new NodeId(1), encrypted));
    assertThat(status.afterRotation(new NodeId(1), "00aa"))
        .isEqualTo("node 1 uses store key 00ff and does not need 00aa any more");
    assertThat(status.afterRotation(new NodeId(2), "00aa"))
        .isEqualTo("node 2 uses its first store key and does not need 00aa any more");
  }

  private static StoreKeyStatus status(Map<NodeId, NodeReport> nodes) {
    return new StoreKeyStatus(
        new StatusReport(List.of(), List.of(), List.of(), Map.of(), List.of(), nodes));
  }

  private void refused(String line, int status, String reason) throws IOException {
    // A start would replace the number of this process by the same.
    Files.writeString(folder.resolve("data/node.lock"), "1\n");
    Map<Path, Long> before = image();
    assertThat(massif(line).fails(status)).contains(reason);
    assertThat(image()).isEqualTo(before);
  }

  private Map<Path, Long> image() throws IOException {
    Map<Path, Long> image = new TreeMap<>();
    for (Path file : files()) {
      CRC32C checksum = new CRC32C();
      checksum.update(Files.readAllBytes(file));
      image.put(file, checksum.getValue());
    }
    return image;
  }

  private boolean holdsPlanted() throws IOException {
    for (Path file : files()) {
      if (Files.readString(file, ISO_8859_1).contains(PLANTED)) {
        return true;
      }
    }
    return false;
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve("data"))) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  private void putKeys(String first, String second) throws IOException {
    Files.writeString(
        folder.resolve("key"),
        Files.readString(folder.resolve(first)) + Files.readString(folder.resolve(second)));
  }

  private Massif rotate(StartedNode node) {
    return massif("node rotate-key 1 --rpc " + node.process().rpcAddress());
  }

  private Massif massif(String line) {
    return new Massif(folder, line);
  }

  private static String ask(StartedNode node, String sql) throws Exception {
    node.process().ready().get();
    String url = "jdbc:massif://" + node.process().sqlAddress() + "/massif?massif.discover=false";
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      return statement.execute(sql) && statement.getResultSet().next()
          ? statement.getResultSet().getString(1)
          : "";
    }
  }
}
