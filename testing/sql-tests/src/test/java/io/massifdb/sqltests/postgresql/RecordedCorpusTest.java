package io.massifdb.sqltests.postgresql;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.massifdb.server.embedded.EmbeddedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Replays PostgreSQL's recorded answers on an embedded cluster of one node, and writes the table
/// of what is covered to `target/postgresql-coverage.md`.
///
/// `-Dmassif.corpus=NAME[,NAME…]` runs some scripts. A run of all scripts must also match
/// `postgresql-counts.txt`, so that no statement is lost or marked as differing unnoticed.
/// `-Dmassif.corpus.accept=true` writes that file.
@Order(1) // It takes longest, so the other classes run beside it.
final class RecordedCorpusTest {
  private static final Path FOLDER = Path.of("src/test/resources/postgresql");
  private static final Path COUNTS = Path.of("src/test/resources/postgresql-counts.txt");

  @Test
  void simpleQueriesGetTheAnswersOfPostgresql() throws IOException {
    replayAll(Answers.Protocol.SIMPLE);
  }

  @Test
  @Tag("slow")
  void extendedQueriesGetTheAnswersOfPostgresql() throws IOException {
    replayAll(Answers.Protocol.EXTENDED);
  }

  private static void replayAll(Answers.Protocol protocol) throws IOException {
    String only = System.getProperty("massif.corpus", "");
    List<String> wrong = new ArrayList<>();
    Coverage coverage = new Coverage();
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null)) {
      for (Script script : Script.all(FOLDER)) {
        if (only.isEmpty() || List.of(only.split(",", -1)).contains(script.name())) {
          replay(script, protocol, cluster.sqlPort(0), coverage, wrong);
        }
      }
    }
    if (only.isEmpty()) {
      Path report = Files.createDirectories(Path.of("target")).resolve("postgresql-coverage.md");
      Files.writeString(report, coverage.table());
      checkCounts(coverage.counts(), wrong);
    }
    assertTrue(wrong.isEmpty(), () -> wrong.size() + " differences\n" + String.join("\n\n", wrong));
  }

  private static void replay(
      Script script, Answers.Protocol protocol, int port, Coverage coverage, List<String> wrong)
      throws IOException {
    List<String> recorded = Answers.read(FOLDER.resolve(script.name() + ".answers"), script);
    List<String> given = Answers.run(script, protocol, "127.0.0.1", port, "massif", "massif");
    for (int i = 0; i < given.size(); i++) {
      Script.Step step = script.steps().get(i);
      boolean same =
          Answers.comparable(recorded.get(i), step.unordered())
              .equals(Answers.comparable(given.get(i), step.unordered()));
      coverage.add(script.name(), step, same);
      if (same != step.differs().isEmpty()) {
        wrong.add(
            same
                ? "%s %d: no longer differs: %s".formatted(script.name(), i + 1, step.sql())
                : "%s %d: %s%n-- PostgreSQL%n%s%n-- MassifDB%n%s"
                    .formatted(script.name(), i + 1, step.sql(), recorded.get(i), given.get(i)));
      }
    }
  }

  private static void checkCounts(List<String> counts, List<String> wrong) throws IOException {
    if (Boolean.getBoolean("massif.corpus.accept")) {
      Files.write(COUNTS, counts);
      return;
    }
    List<String> accepted = Files.readAllLines(COUNTS);
    if (!accepted.equals(counts)) {
      List<String> lines = new ArrayList<>();
      lines.add(COUNTS + " is not what this run gives: -Dmassif.corpus.accept=true writes it");
      accepted.stream().filter(it -> !counts.contains(it)).forEach(it -> lines.add("- " + it));
      counts.stream().filter(it -> !accepted.contains(it)).forEach(it -> lines.add("+ " + it));
      wrong.add(String.join("\n", lines));
    }
  }
}
