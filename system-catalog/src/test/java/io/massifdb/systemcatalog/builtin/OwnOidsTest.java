package io.massifdb.systemcatalog.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.PostgresVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Every function and operator of our own has its oid from a list. `-Dmassif.record=true` appends
/// the new ones.
class OwnOidsTest {
  private static final Path LISTS = Path.of("src/main/resources/io/massifdb/systemcatalog/listing");

  @Test
  void functionsKeepTheirOids() throws IOException {
    requireListed(
        "own-functions.txt",
        Stream.of(PostgresVersion.values())
            .flatMap(version -> FunctionCatalog.of(version).functions().stream())
            .filter(it -> isOwn(it.oid()))
            .map(it -> it.oid() + "\t" + OwnOids.signature(it.name(), it.arguments()))
            .distinct()
            .toList());
  }

  @Test
  void operatorsKeepTheirOids() throws IOException {
    requireListed(
        "own-operators.txt",
        FunctionCatalog.operators().stream()
            .filter(it -> isOwn(it.oid()))
            .map(it ->
                it.oid()
                    + "\t"
                    + OwnOids.signature(
                        it.name(),
                        it.left() == 0 ? List.of(it.right()) : List.of(it.left(), it.right())))
            .toList());
  }

  private static boolean isOwn(long oid) {
    return oid >= OwnOids.FIRST && oid < 10_000;
  }

  private static void requireListed(String name, List<String> actual) throws IOException {
    Path file = LISTS.resolve(name);
    if (Boolean.getBoolean("massif.record")) {
      List<String> added = new ArrayList<>(actual);
      added.removeAll(Files.readAllLines(file));
      Files.write(file, added, StandardOpenOption.APPEND);
    }
    List<String> listed =
        Files.readAllLines(file).stream().filter(it -> !it.startsWith("#")).toList();
    assertThat(actual).isNotEmpty().doesNotHaveDuplicates();
    assertThat(actual).as("add new ones with -Dmassif.record=true").isSubsetOf(listed);
    assertThat(listed)
        .map(it -> Long.valueOf(it.split("\t", -1)[0]))
        .isSorted()
        .doesNotHaveDuplicates();
    assertThat(listed).map(it -> it.split("\t", -1)[1]).doesNotHaveDuplicates();
  }
}
