package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.FuzzedServers.Report;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A few cases of each mode of `massif fuzz` beside PostgreSQL 18. The other tests of the
/// generators run beside 15 unless a property says otherwise, and then leave out the newer SQL.
@Tag("slow")
class GeneratedNewerSqlTest {
  @RegisterExtension static final FuzzedServers SERVERS = new FuzzedServers(1, 18);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--queries=90 --forms=NEWER_VALUES,SQL_JSON,NEWER_CONSTRAINTS",
        "--queries=200 --dml"
      })
  void answersAreThoseOfPostgresql(String options) {
    Report report = SERVERS.fuzz(options.split(" "));
    assertThat(report.exit()).as(report.text()).isZero();
  }

  @Test
  void schemasBehaveAsInPostgresqlWithPgvector() {
    Report report = SERVERS.fuzz("--schemas=10", "--sample=5", "--shrink-attempts=40");
    assertThat(report.exit()).as(report.text()).isZero();
    assertThat(report.text()).contains("cases with embeddings");
  }

  @Test
  void interleavingsEndAsInPostgresql() {
    Report report = SERVERS.fuzz("--interleavings=40", "--shrink-attempts=20");
    assertThat(report.text())
        .contains("cases in which PostgreSQL waits")
        .doesNotContainPattern("DIFFERENT: (final rows|40001|40P01|invariant)");
  }
}
