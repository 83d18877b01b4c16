package io.massifdb.sqlfrontend.lexer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AbridgementTest {
  private static String list(String item, int count) {
    return IntStream.range(0, count).mapToObj(item::formatted).collect(Collectors.joining(","));
  }

  @Test
  void aTextThatFitsStaysAsItIs() {
    String sql = "select " + list("c%d", 20) + " from t";
    assertThat(Abridgement.of(sql, sql.length())).isSameAs(sql);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "o.column_%d",
        "coalesce(a, 'x, from y') as c%d",
        "a is distinct from b%d",
        "extract(year from d%d)",
        "d%d::timestamp with time zone"
      })
  void columnsGoAndTablesAndConditionsStay(String column) {
    String rest =
        " from orders o, customers c, countries n, regions r left join lines l on l.id=o.id where"
            + " o.state in ($1,$2,$3) and c.name=$4 order by o.created, o.priority, o.total, o.id";
    assertThat(Abridgement.of("select " + list(column, 200) + rest, 300))
        .hasSizeBetween(250, 300)
        .startsWith("select " + column.formatted(0) + ",")
        .endsWith(Abridgement.GAP + column.formatted(199) + rest);
  }

  @Test
  void everyListOfAStatementMayLoseItems() {
    String columns = list("column_%d", 100);
    assertThat(
            Abridgement.of(
                "insert into t (" + columns + ") values (" + list("$%d", 100) + ") returning id",
                90))
        .startsWith("insert into t (column_0, ... column_99) values ($0,")
        .endsWith("$99) returning id");
    assertThat(Abridgement.of("update t set " + list("c%d=$1", 100) + " where id=$2", 60))
        .endsWith(" ... c99=$1 where id=$2");
    String query = "select " + columns + " from ";
    assertThat(
            Abridgement.of(
                "with a as (%1$sx), b as (%1$sy), c as (%1$sz) %1$sa".formatted(query), 200))
        .contains("from x)", "from y)", "from z)")
        .endsWith("from a");
  }

  @Test
  void withoutListsTheMiddleGoesAndNoCharacterIsSplit() {
    for (int max = 40; max < 44; max++) {
      String text = Abridgement.of("select '" + "😀".repeat(50_000) + "' from t", max);
      assertThat(text).startsWith("select '😀").contains("😀 ... 😀").endsWith("😀' from t");
    }
  }

  @Test
  void anyTextFits() {
    String[] parts = {
      "(", ")", "[", ",", ",", ",", " select ", " from ", "'", "\"", ";", "long_name"
    };
    Random random = new Random(1);
    for (int round = 0; round < 5000; round++) {
      String sql =
          random.ints(80, 0, parts.length).mapToObj(i -> parts[i]).collect(Collectors.joining());
      int max = 20 + random.nextInt(300);
      assertThat(Abridgement.of(sql, max)).hasSizeLessThanOrEqualTo(max);
    }
  }
}
