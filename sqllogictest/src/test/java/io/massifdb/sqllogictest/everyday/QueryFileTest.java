package io.massifdb.sqllogictest.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class QueryFileTest {
  @Test
  void aNameStartsAQueryAndItsLastStatementCounts() {
    QueryFile file =
        QueryFile.parse(
            """
            -- A comment;
            SET a = 1;
            -- name: first
            SET LOCAL b = 2;
            SELECT ';'
              FROM t;
            -- name: second
            SELECT 2
            """);
    assertThat(file.prologue()).containsExactly("SET a = 1");
    assertThat(file.queries())
        .containsExactly(
            new NamedQuery("first", List.of("SET LOCAL b = 2"), "SELECT ';'\n  FROM t"),
            new NamedQuery("second", List.of(), "SELECT 2"));
  }

  @Test
  void withoutNamesEveryStatementIsAQuery() {
    QueryFile file = QueryFile.parse("SELECT 1;\r\nSELECT 2;\r\n");
    assertThat(file.prologue()).isEmpty();
    assertThat(file.queries())
        .containsExactly(
            new NamedQuery("1", List.of(), "SELECT 1"), new NamedQuery("2", List.of(), "SELECT 2"));
  }

  @Test
  void onlyTheOutermostOrderIsPromised() {
    assertThat(isOrdered("SELECT f(a) FROM t WHERE b = '(' order by g(a)")).isTrue();
    assertThat(isOrdered("SELECT * FROM (SELECT f(a) FROM t ORDER BY (a)) s")).isFalse();
    assertThat(isOrdered("SELECT 'ORDER BY', rank() OVER (ORDER BY a) FROM t")).isFalse();
  }

  @Test
  void tiesAreBrokenInTheOutermostQuery() {
    NamedQuery page = new NamedQuery("q", List.of(), "SELECT (f LIMIT 1), b ORDER BY c LIMIT 2");
    assertThat(page.withTiesBroken(2, true))
        .isEqualToIgnoringWhitespace("SELECT (f LIMIT 1), b ORDER BY c, 1 DESC, 2 DESC LIMIT 2");
    assertThat(new NamedQuery("q", List.of(), "SELECT 'limit' FOR UPDATE").withTiesBroken(1, false))
        .isEqualToIgnoringWhitespace("SELECT 'limit' ORDER BY 1 FOR UPDATE");
  }

  private static boolean isOrdered(String sql) {
    return new NamedQuery("q", List.of(), sql).isOrdered();
  }
}
