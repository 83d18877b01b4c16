package io.massifdb.server.seam.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.ArchiveException.Kind;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.StoredFile;
import io.massifdb.testkit.SeededRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// What every twin of [Destination] does.
abstract class DestinationContract {
  /// An empty collection, the same for the same name.
  abstract Destination open(String collection);

  @Test
  void filesAreWrittenReplacedAndDeleted() {
    Destination destination = open("files");
    assertThat(destination.get("a/b.mbk", 10)).isEmpty();
    destination.delete("a/b.mbk");
    byte[] large = new byte[5 << 20];
    new SeededRandom(1).nextBytes(large);
    destination.put("a/b.mbk", large);
    assertThat(open("files").get("a/b.mbk", large.length).orElseThrow()).isEqualTo(large);
    assertRefused(Kind.DAMAGED, "a/b.mbk", () -> destination.get("a/b.mbk", large.length - 1));
    destination.put("a/b.mbk", new byte[0]);
    assertThat(destination.get("a/b.mbk", 10).orElseThrow()).isEmpty();
    destination.delete("a/b.mbk");
    assertThat(destination.get("a/b.mbk", 10)).isEmpty();
  }

  @Test
  void oneOfManyWritersCreatesAFile() {
    Destination destination = open("race");
    List<CompletableFuture<Boolean>> writers =
        IntStream.range(0, 6)
            .mapToObj(i ->
                CompletableFuture.supplyAsync(
                    () -> destination.putIfAbsent("m.mbk", new byte[] {(byte) i}),
                    Thread::startVirtualThread))
            .toList();
    List<Boolean> created = writers.stream().map(CompletableFuture::join).toList();

    assertThat(created).containsOnlyOnce(true);
    byte[] winner = {(byte) created.indexOf(true)};
    assertThat(destination.get("m.mbk", 1).orElseThrow()).isEqualTo(winner);
    assertThat(destination.putIfAbsent("m.mbk", winner)).as("the winner again").isTrue();
  }

  @Test
  void listingsAndDeletionsStayWithinTheirFolder() {
    Destination destination = open("list");
    assertThat(destination.list("")).isEmpty();
    assertThat(destination.folders("")).isEmpty();
    open("list2").put("a/other.mbk", bytes("x"));
    for (String name : List.of("ab/1.mbk", "a/y/2.mbk", "a/1.mbk", "a-b/1.mbk", "top.mbk")) {
      destination.put(name, bytes(name));
    }

    assertThat(destination.list("a"))
        .containsExactly(new StoredFile("a/1.mbk", 7), new StoredFile("a/y/2.mbk", 9));
    assertThat(destination.folders("")).containsExactly("a", "a-b", "ab");
    assertThat(destination.folders("a")).containsExactly("y");
    destination.deleteFolder("a");
    destination.deleteFolder("a");
    assertThat(destination.list(""))
        .extracting(StoredFile::name)
        .containsExactly("a-b/1.mbk", "ab/1.mbk", "top.mbk");
    assertThat(open("list2").list("")).hasSize(1);
  }

  @Test
  void namesCannotLeadOutOrToOtherFiles() {
    Destination destination = open("names");
    for (String name : List.of("../x.mbk", "/x.mbk", "a//x.mbk", "a/./x.mbk", "notes.txt", "")) {
      assertRefused(Kind.INVALID, "not the name", () -> destination.put(name, bytes("x")));
      assertRefused(Kind.INVALID, "not the name", () -> destination.get(name, 1));
      assertRefused(Kind.INVALID, "not the name", () -> destination.delete(name));
    }
    assertRefused(Kind.INVALID, "not the name", () -> destination.list(".."));
    assertRefused(Kind.INVALID, "not the name", () -> destination.deleteFolder(""));
  }

  static ArchiveException assertRefused(Kind kind, String text, Runnable action) {
    ArchiveException failure = catchThrowableOfType(ArchiveException.class, action::run);
    assertThat(failure).hasMessageContaining(text).hasNoCause();
    assertThat(failure.kind()).as(failure.message()).isEqualTo(kind);
    return failure;
  }

  static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
