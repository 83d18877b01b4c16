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

/// Replays PostgreSQL's recorded answers on an embedded cluster of one node, and writes the tables
/// of what is covered to `target`. The answers of PostgreSQL 18 must hold whichever version the
/// cluster reports, unless their script says otherwise.
///
/// `-Dmassif.corpus=NAME[,NAME…]` runs some scripts. A run of all scripts must also match the
/// folder's file of counts, so that no statement is lost or marked as differing unnoticed.
/// `-Dmassif.corpus.accept=true` writes that file.
@Order(1) // It takes longest, so the other classes run beside it.
final class RecordedCorpusTest {
  private static final Path OF_15 = Path.of("src/test/resources/postgresql");
  private static final Path OF_18 = Path.of("src/test/resources/postgresql-18");
  private static final String ONLY = System.getProperty("massif.corpus", "");

  @Test
  void simpleQueriesGetTheAnswersOfPostgresql() throws IOException {
    replayAll(OF_15, 15, Answers.Protocol.SIMPLE);
  }

  @Test
  @Tag("slow")
  void extendedQueriesGetTheAnswersOfPostgresql() throws IOException {
    replayAll(OF_15, 15, Answers.Protocol.EXTENDED);
  }

  @Test
  void aClusterAtVersion18GivesTheAnswersOfPostgresql18() throws IOException {
    replayAll(OF_18, 18, Answers.Protocol.SIMPLE);
  }

  @Test
  @Tag("slow")
  void aClusterAtVersion15BehavesAsPostgresql18() throws IOException {
    replayAll(OF_18, 15, Answers.Protocol.EXTENDED);
  }

  private static void replayAll(Path folder, int version, Answers.Protocol protocol)
      throws IOException {
    List<Script> all = Script.all(folder);
    List<Script> chosen =
        all.stream()
            .filter(it -> version == 18 || !it.needsVersion18())
            .filter(it -> ONLY.isEmpty() || List.of(ONLY.split(",", -1)).contains(it.name()))
            .toList();
    if (chosen.isEmpty()) {
      return;
    }
    List<String> wrong = new ArrayList<>();
    Coverage coverage = new Coverage();
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null)) {
      if (version == 18) {
        moveToVersion18(cluster.sqlPort(0));
      }
      for (Script script : chosen) {
        replay(folder, script, protocol, cluster.sqlPort(0), coverage, wrong);
      }
    }
    if (ONLY.isEmpty() && chosen.equals(all)) {
      Path reports = Files.createDirectories(Path.of("target"));
      Files.writeString(reports.resolve(folder.getFileName() + "-coverage.md"), coverage.table());
      checkCounts(Path.of(folder + "-counts.txt"), coverage.counts(), wrong);
    }
    assertTrue(wrong.isEmpty(), () -> wrong.size() + " differences\n" + String.join("\n\n", wrong));
  }

  private static void moveToVersion18(int port) throws IOException {
    try (WireClient client = new WireClient("127.0.0.1", port, "massif", "massif")) {
      String answer =
          client.query("SET CLUSTER SETTING sql.postgresql_version = '18'", List.of()).text();
      assertTrue(!answer.contains("ERROR") || !ONLY.isEmpty(), answer);
    }
  }

  private static void replay(
      Path folder,
      Script script,
      Answers.Protocol protocol,
      int port,
      Coverage coverage,
      List<String> wrong)
      throws IOException {
    List<String> recorded = Answers.read(folder.resolve(script.name() + ".answers"), script);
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

  private static void checkCounts(Path file, List<String> counts, List<String> wrong)
      throws IOException {
    if (Boolean.getBoolean("massif.corpus.accept")) {
      Files.write(file, counts);
      return;
    }
    List<String> accepted = Files.readAllLines(file);
    if (!accepted.equals(counts)) {
      List<String> lines = new ArrayList<>();
      lines.add(file + " is not what this run gives: -Dmassif.corpus.accept=true writes it");
      accepted.stream().filter(it -> !counts.contains(it)).forEach(it -> lines.add("- " + it));
      counts.stream().filter(it -> !accepted.contains(it)).forEach(it -> lines.add("+ " + it));
      wrong.add(String.join("\n", lines));
    }
  }
}
