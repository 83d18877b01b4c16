package io.massifdb.server.seam.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.archive.ArchiveException.Kind;
import io.massifdb.kvapi.archive.Destination;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryDestinationTest extends DestinationContract {
  private final NodeDestinations anywhere = new NodeDestinations(DirectoryRules.ANYWHERE);

  @TempDir Path top;

  @Override
  Destination open(String collection) {
    return anywhere.open(top.resolve(collection).toString());
  }

  @Test
  void aPathAndAFileUriAreTheSamePrivatePlace() throws IOException {
    open("back ups").put("a/1.mbk", bytes("x"));

    assertThat(anywhere.open("file://" + top + "/back%20ups/").list("")).hasSize(1);
    assertThat(Files.getPosixFilePermissions(top.resolve("back ups/a/1.mbk")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(top.resolve("back ups/a").toFile().list()).containsExactly("1.mbk");
  }

  /// A zip file stands in for such a file system.
  @Test
  void aFileIsNotReplacedWhereThereAreNoHardLinks() throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(top.resolve("a.zip"), Map.of("create", true))) {
      Path folder = zip.getPath("/chain");
      assertThat(DurableFiles.write(folder, "manifest.mbk", bytes("first"), false)).isTrue();
      assertThat(DurableFiles.write(folder, "manifest.mbk", bytes("second"), false)).isFalse();
      assertThat(folder.resolve("manifest.mbk")).hasContent("first");
    }
  }

  @Test
  void malformedUrisAreRefused() {
    for (String uri :
        List.of(
            "", "backups", "file://host/x", top + "/../x", top + "?a=b", top + "\n", "file:///%")) {
      assertRefused(Kind.INVALID, "invalid backup destination", () -> anywhere.open(uri));
    }
    assertRefused(Kind.UNSUPPORTED, "nodelocal://", () -> anywhere.open("nodelocal://1/x"));
  }

  @Test
  void deletingAFolderSparesOtherFilesAndTakesUnfinishedOnes() throws IOException {
    Destination destination = open("c");
    destination.put("a/b/1.mbk", bytes("x"));
    Files.createFile(top.resolve("c/a/b/." + UUID.randomUUID() + ".mbk-part"));
    Path foreign = Files.writeString(top.resolve("c/a/notes.txt"), "mine");

    assertThat(destination.list("")).hasSize(1);
    destination.deleteFolder("a");
    assertThat(top.resolve("c/a").toFile().list()).containsExactly("notes.txt");
    assertThat(foreign).hasContent("mine");
  }

  @Test
  void linksWithinACollectionAreNotFollowed() throws IOException {
    open("other").put("1.mbk", bytes("x"));
    Destination destination = open("c");
    destination.put("a/2.mbk", bytes("y"));
    Files.createSymbolicLink(top.resolve("c/a/out"), top.resolve("other"));
    Files.createSymbolicLink(top.resolve("c/a/1.mbk"), top.resolve("other/1.mbk"));

    assertRefused(Kind.FORBIDDEN, "symbolic link", () -> destination.get("a/out/1.mbk", 1));
    assertRefused(Kind.FORBIDDEN, "symbolic link", () -> destination.deleteFolder("a/out"));
    assertRefused(Kind.DAMAGED, "not a regular file", () -> destination.get("a/1.mbk", 1));
    assertThat(destination.list("")).hasSize(1);
    destination.deleteFolder("a");
    assertThat(open("other").list("")).hasSize(1);
  }

  @Test
  void directoriesOfNodesAreOffLimits() throws IOException {
    Files.createDirectories(top.resolve("data/engine"));
    Files.createFile(top.resolve("data/identity"));
    Files.createFile(Files.createDirectory(top.resolve("certs")).resolve("node.key"));
    Files.createSymbolicLink(top.resolve("link"), top.resolve("data/engine"));
    var node = new NodeDestinations(DirectoryRules.ANYWHERE.outside(List.of(top.resolve("audit"))));

    assertRefused(Kind.FORBIDDEN, "data directory", () -> write(node, "data/new/backups"));
    assertRefused(Kind.FORBIDDEN, "data directory", () -> write(node, "link/backups"));
    assertRefused(Kind.FORBIDDEN, "data directory", () -> open("").deleteFolder("data"));
    assertRefused(Kind.FORBIDDEN, "certificate directory", () -> write(node, "certs"));
    assertRefused(Kind.FORBIDDEN, "own directory", () -> write(node, "audit/backups"));
    assertThat(top.resolve("data/new")).doesNotExist();
  }

  @Test
  void theFlagConfinesOrForbids() throws IOException {
    var confined = new NodeDestinations(DirectoryRules.parse(top + "/allowed"));
    write(confined, "allowed/c");
    Files.createSymbolicLink(top.resolve("allowed/out"), top);

    assertRefused(Kind.FORBIDDEN, "--backup-dir", () -> write(confined, "allowed2"));
    assertRefused(Kind.FORBIDDEN, "--backup-dir", () -> write(confined, "allowed/out/c"));
    var off = new NodeDestinations(DirectoryRules.parse("off"));
    assertRefused(Kind.FORBIDDEN, "--backup-dir off", () -> off.open(top + "/allowed/c").list(""));
  }

  @Test
  void aFileInPlaceOfTheDirectoryIsNoPassingTrouble() throws IOException {
    Files.createFile(top.resolve("file"));
    assertRefused(Kind.INVALID, "not a directory", () -> write(anywhere, "file"));
    assertRefused(Kind.INVALID, "not a directory", () -> write(anywhere, "file/c"));
    assertRefused(Kind.INVALID, "not a directory", () -> open("file").list(""));
  }

  private void write(NodeDestinations node, String path) {
    node.open(top + "/" + path).put("1.mbk", bytes("x"));
  }
}
