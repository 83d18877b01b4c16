package io.massifdb.sqltests.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What psql, pgjdbc, Hibernate, Flyway, pg_dump and others send is answered as by PostgreSQL 15
/// ([ClientAnswer]), but for exactly the differences in `known-differences.txt`. The statements are
/// in the folder that the system property `massif.shared` names; without it the test is skipped.
///
/// `-Dmassif.record=true` records the answers from a PostgreSQL that the test starts.
/// `-Dmassif.corpus.accept=true` writes today's differences; read them before you commit.
@Tag("slow")
final class ClientQueriesTest {
  private static final Path ANSWERS =
      Path.of("src/test/resources/client-queries/postgresql.answers");
  private static final Path KNOWN = ANSWERS.resolveSibling("known-differences.txt");
  private static final String MARK = ">>> ";

  /// Longer answers list PostgreSQL's built-in objects.
  private static final int RECORDED_ROWS_MAX = 100;

  @Test
  void areAnsweredAsByPostgresql() throws IOException {
    String shared = System.getProperty("massif.shared", "");
    Path folder = Path.of(shared, "client-queries");
    Assumptions.assumeTrue(
        !shared.isEmpty() && Files.isDirectory(folder),
        "SKIPPED: -Dmassif.shared names no folder with client-queries");
    List<List<ClientQuery>> recordings = ClientQuery.recordings(folder);
    List<ClientQuery> queries = recordings.stream().flatMap(List::stream).toList();
    if (Boolean.getBoolean("massif.record")) {
      record(recordings, queries);
    }
    List<ClientAnswer> expected = recorded(queries);
    List<ClientAnswer> actual;
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null)) {
      actual = ClientQuery.replay(recordings, cluster.sqlPort(0));
    }
    List<String> differences = new ArrayList<>();
    List<String> details = new ArrayList<>();
    for (int i = 0; i < queries.size(); i++) {
      List<String> found = expected.get(i).differences(actual.get(i));
      if (!found.isEmpty()) {
        differences.add(queries.get(i).title() + " => " + String.join("; ", found));
        details.addAll(List.of(MARK + queries.get(i).place(), queries.get(i).sql(), "PostgreSQL:"));
        details.addAll(expected.get(i).lines());
        details.add("MassifDB:");
        details.addAll(actual.get(i).lines());
      }
    }
    Path report = Files.createDirectories(Path.of("target")).resolve("client-queries.txt");
    Files.write(report, details);
    if (Boolean.getBoolean("massif.corpus.accept")) {
      Files.write(KNOWN, differences);
    }
    List<String> known = Files.readAllLines(KNOWN);
    assertThat(differences.stream().filter(it -> !known.contains(it)))
        .as("new differences; %s has both answers", report)
        .isEmpty();
    assertThat(known.stream().filter(it -> !differences.contains(it)))
        .as("no longer so; remove them from %s", KNOWN)
        .isEmpty();
  }

  /// Rows count if two servers with different OIDs give the same.
  private static void record(List<List<ClientQuery>> recordings, List<ClientQuery> queries)
      throws IOException {
    List<ClientAnswer> first = ofPostgresql(recordings, 20_000);
    List<ClientAnswer> second = ofPostgresql(recordings, 30_000);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < queries.size(); i++) {
      ClientAnswer answer = first.get(i);
      boolean stable =
          answer.equals(second.get(i))
              && answer.rows().size() <= RECORDED_ROWS_MAX
              && !queries.get(i).namesOid();
      lines.add(MARK + queries.get(i).title());
      lines.addAll((stable ? answer : answer.withAnyRows()).lines());
    }
    Files.createDirectories(ANSWERS.getParent());
    Files.write(ANSWERS, lines);
  }

  private static List<ClientAnswer> ofPostgresql(
      List<List<ClientQuery>> recordings, int skippedOids) throws IOException {
    try (ThrowawayPostgres postgres = ThrowawayPostgres.start().orElseThrow()) {
      try (WireClient client = new WireClient("127.0.0.1", postgres.port(), "massif", "massif")) {
        client.query(
            "SELECT count(lo_create(0)) FROM generate_series(1, " + skippedOids + ")", List.of());
        client.query("DELETE FROM pg_largeobject_metadata", List.of());
      }
      return ClientQuery.replay(recordings, postgres.port());
    }
  }

  private static List<ClientAnswer> recorded(List<ClientQuery> queries) throws IOException {
    List<String> titles = new ArrayList<>();
    List<List<String>> answers = new ArrayList<>();
    for (String line : Files.readAllLines(ANSWERS)) {
      if (line.startsWith(MARK)) {
        titles.add(line.substring(MARK.length()));
        answers.add(new ArrayList<>());
      } else {
        answers.getLast().add(line);
      }
    }
    assertThat(titles)
        .as("%s is of other statements: record it again", ANSWERS)
        .isEqualTo(queries.stream().map(ClientQuery::title).toList());
    return answers.stream().map(ClientAnswer::new).toList();
  }
}
