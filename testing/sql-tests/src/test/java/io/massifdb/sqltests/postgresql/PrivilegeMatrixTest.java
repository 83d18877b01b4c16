package io.massifdb.sqltests.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TypeChange;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs every kind of statement as five roles, at both versions that a cluster can report, and
/// compares the outcomes with PostgreSQL's. `-Dmassif.record=true` first records those again from a
/// PostgreSQL 18 that the test starts.
final class PrivilegeMatrixTest {
  @BeforeAll
  static void record() throws IOException {
    if (Boolean.getBoolean("massif.record")) {
      try (ThrowawayPostgres postgres = ThrowawayPostgres.start(18).orElseThrow()) {
        PrivilegeMatrix.common().record(postgres.port());
        PrivilegeMatrix.newer().record(postgres.port());
      }
    }
  }

  @Test
  void outcomesAtVersion15AreThoseOfPostgresql18() throws IOException {
    compare(PostgresVersion.V15);
  }

  @Test
  @Tag("slow")
  void outcomesAtVersion18AreThoseOfPostgresql18() throws IOException {
    compare(PostgresVersion.V18);
  }

  private static void compare(PostgresVersion version) throws IOException {
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, 0, 0, null);
        WireClient client = new WireClient("127.0.0.1", cluster.sqlPort(0), "massif", "massif")) {
      assertThat(client.query(version.statement(), List.of()).text()).doesNotContain("ERROR");
      List<String> differences = new ArrayList<>();
      for (PrivilegeMatrix matrix : List.of(PrivilegeMatrix.common(), PrivilegeMatrix.newer())) {
        differences.addAll(matrix.differences(cluster.sqlPort(0)));
      }
      assertThat(String.join("\n", differences)).isEmpty();
    }
  }

  @Test
  void everyKindOfStatementHasARow() throws IOException {
    Set<String> missing = new TreeSet<>();
    Stream.of(Statement.class, Ddl.AlterAction.class, TypeChange.class)
        .flatMap(PrivilegeMatrixTest::kinds)
        // PostgreSQL has none of these, and they need files or jobs. BackupTest has their rule.
        .filter(kind -> !JobStatement.class.isAssignableFrom(kind))
        .forEach(kind -> missing.add(kind.getName()));
    Arrays.stream(Ddl.ObjectKind.values()).forEach(kind -> missing.add("DROP " + kind));
    List<PrivilegeMatrix.Row> rows = new ArrayList<>(PrivilegeMatrix.common().rows());
    rows.addAll(PrivilegeMatrix.newer().rows());
    for (PrivilegeMatrix.Row row : rows) {
      // Only a statement that some role can run counts; the parser may refuse the others.
      if (row.outcomes().contains("ok") || row.outcomes().contains("warn")) {
        String sql = row.statements().getLast().replace("$TEMP", "pg_temp_1");
        kinds(SqlParser.parseOne(sql).statement()).forEach(missing::remove);
      }
    }
    assertThat(missing).as("kinds without a row in the privilege matrix").isEmpty();
  }

  private static Stream<Class<?>> kinds(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(PrivilegeMatrixTest::kinds)
        : Stream.of(type);
  }

  private static List<String> kinds(Statement statement) {
    List<String> kinds = new ArrayList<>(List.of(statement.getClass().getName()));
    switch (statement) {
      case Ddl.Alter alter -> alter.actions().forEach(it -> kinds.add(it.getClass().getName()));
      case Ddl.DefineType define -> kinds.add(define.change().getClass().getName());
      case Ddl.Drop drop -> kinds.add("DROP " + drop.kind());
      default -> {}
    }
    return kinds;
  }
}
