package io.massifdb.planner.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.ColumnSpan;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LikePrefixesTest {
  @Test
  void theSpanReachesFromThePrefixToItsSuccessor() {
    assertThat(span("ab%")).isEqualTo(range("ab", "ac"));
    assertThat(span("ab_d%")).isEqualTo(range("ab", "ac"));
    assertThat(span("a\\%b%")).isEqualTo(range("a%b", "a%c"));
  }

  @Test
  void aLeadingWildcardGivesNoSpan() {
    assertThat(span("%ab")).isNull();
    assertThat(span("_ab")).isNull();
  }

  @Test
  void theSuccessorIsAValidText() {
    String highest = Character.toString(Character.MAX_CODE_POINT);
    assertThat(span("\uD7FF%")).isEqualTo(range("\uD7FF", "\uE000"));
    assertThat(span("a" + highest + "%")).isEqualTo(range("a" + highest, "b"));
    assertThat(span(highest + "%"))
        .isEqualTo(new ColumnSpan.Range(text(highest), true, null, false));
  }

  private static ColumnSpan.@Nullable Range span(String pattern) {
    return LikePrefixes.span(text(pattern));
  }

  private static ColumnSpan.Range range(String from, String end) {
    return new ColumnSpan.Range(text(from), true, text(end), false);
  }

  private static Expression text(String value) {
    return new Expression.Constant(value, SqlType.TEXT);
  }
}
