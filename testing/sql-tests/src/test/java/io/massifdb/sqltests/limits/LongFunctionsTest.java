package io.massifdb.sqltests.limits;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// One call of a function on huge values is refused by their size, or ends at the timeout.
@Timeout(15)
@Isolated("collecting its huge values pauses all nodes of the JVM")
class LongFunctionsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @BeforeAll
  static void prepare() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      for (String extension :
          List.of(
              "citext", "fuzzystrmatch", "hstore", "intarray", "ltree", "pgcrypto", "tablefunc")) {
        run(session, "CREATE EXTENSION " + extension);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "strpos(repeat('a', 2000000), repeat('a', 1000000) || 'b')",
        "replace(repeat('a', 2000000), repeat('a', 1000000) || 'b', '')",
        "split_part(repeat('a', 2000000)::citext, (repeat('a', 1000000) || 'b')::citext, 1)",
        "position((repeat('a', 1000000) || 'b')::bytea IN repeat('a', 2000000)::bytea)",
        "repeat('a', 2000000) LIKE '%' || repeat('a', 1000000) || 'b' || '%'",
        "translate(repeat('a', 2000000), repeat('b', 1000000), '')",
        "repeat('a', 2000000) ~ (repeat('a', 200000) || 'b')",
        "array_fill(1, '{300000}') && array_fill(2, '{300000}')",
        "to_jsonb(array_fill(1, '{90000}') || 2) @> to_jsonb(array_fill(2, '{90000}'))",
        "position((repeat('0', 1000000) || '1')::varbit IN repeat('0', 2000000)::varbit)",
        "index((repeat('a.', 65000) || 'a')::ltree, (repeat('a.', 30000) || 'b')::ltree)",
        "repeat('a=>b,', 4000000)::hstore",
        "(repeat('1|', 4000000) || '1')::query_int::text",
        "daitch_mokotoff(repeat('a', 20000000))",
        "sum(x) FROM normal_rand(2000000000, 0, 1) x",
        "* FROM crosstab('SELECT 1, n, n FROM generate_series(1, 2000000000) n') t (a int, b int)",
        "* FROM connectby('generate_series(1, 90000) n', 'n', 'n - 1', '0', 0) t (a int, b int, c"
            + " int)",
        "to_tsvector('english', repeat('cats ', 3000000))",
        "gcd(trunc(3::numeric ^ 270000), trunc(7::numeric ^ 150000))"
      })
  void theTimeoutEndsACall(String call) throws SQLException {
    assertFails("57014", call, 150);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "22003; repeat('9', 3000000)::numeric",
        "22003; repeat('9', 3000000)::jsonb",
        "22003; pg_size_bytes(repeat('9', 3000000))",
        "22007; repeat('9', 3000000)::interval",
        "22023; levenshtein(repeat('a', 3000000), repeat('b', 3000000))",
        "54000; repeat('a.', 3000000)::ltree",
        "54000; repeat('a.', 3000000)::lquery",
        "54000; to_char(1, repeat('9', 3000000))",
        "54000; crypt(repeat('a', 3000000), '$1$salt')",
        "53200; array_to_string(array_fill(repeat('x', 1000000), '{900000}'), '')"
      })
  void theSizeIsCheckedFirst(String state, String call) throws SQLException {
    assertFails(state, call, 0);
  }

  @Test
  void longValuesWithinTheLimitsKeepTheirAnswers() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      assertThat(
              rows(
                  session,
                  """
                  SELECT (repeat('0', 300000) || '7')::numeric, (repeat(' ', 5000) || '1 day')::interval,
                    strpos(repeat('a', 100000) || repeat('b', 5000), repeat('b', 5000)),
                    repeat('a', 5001) ~ repeat('a', 5000), scale(1e-10000 * 1e-10000),
                    (1e20000 + 5.5) % -1e19999, div(-7.5, 2), gcd(6e12000, 4e12000) = 2e12000\
                  """))
          .containsExactly("7|1 day|100001|t|16383|5.5|-3|t");
    }
  }

  private static void assertFails(String state, String call, int timeoutMillis)
      throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(session, "SET statement_timeout = " + timeoutMillis);
      assertThatThrownBy(() -> run(session, "SELECT " + call))
          .isInstanceOfSatisfying(
              SQLException.class,
              e -> assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(state));
    }
  }
}
