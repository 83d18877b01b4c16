package io.massifdb.sqllogictest.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class QueryLogTest {
  @Test
  void parametersBecomeLiterals() {
    QueryFile file =
        QueryLog.parse(
            """
            10:00:00 [7] LOG:  statement: BEGIN
            10:00:00 [7] LOG:  execute <unnamed>: SELECT '$1', a$1 FROM t
            \tWHERE a = $1 AND b = $2 AND c = $10
            10:00:00 [7] DETAIL:  parameters: $1 = 'it''s $2 = NULL
            \tor \\', $2 = NULL, $10 = '3'
            10:00:01 [7] LOG:  execute fetch from S_1/C_2: SELECT 1
            10:00:01 [8] LOG:  checkpoint starting: time
            10:00:02 [7] LOG:  statement: /* page */ delete from t;
            """);
    assertThat(file.queries())
        .containsExactly(
            new NamedQuery(
                "2",
                List.of(),
                """
                SELECT '$1', a$1 FROM t
                WHERE a = 'it''s $2 = NULL
                or \\' AND b = NULL AND c = '3'\
                """),
            new NamedQuery("8", List.of(), "/* page */ delete from t"));
  }

  @Test
  void theFirstQueryOfAShapeStandsForAll() {
    QueryFile file =
        QueryLog.parse(
            """
            LOG:  statement: SELECT * FROM t1 WHERE a IN (1, 2) AND b = 'x'
            LOG:  statement: SELECT * FROM t1 WHERE a IN (3) AND b = 'y'
            LOG:  statement: SELECT * FROM t2 WHERE a IN (3) AND b = 'y'
            """);
    assertThat(file.queries()).extracting(NamedQuery::name).containsExactly("1", "3");
  }
}
