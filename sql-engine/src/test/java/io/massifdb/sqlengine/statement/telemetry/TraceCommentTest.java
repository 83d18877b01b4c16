package io.massifdb.sqlengine.statement.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceCommentTest {
  private static final String PARENT = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 1 /*traceparent='@'*/",
        "SELECT 1; /*action='a%2Fb',traceparent='@',tracestate='x%3D1'*/",
        "/* traceparent=@ */ SELECT 1",
        "SELECT 'it''s', E'\\'', $x$'$x$, \"'\", a$b$, $1 -- traceparent: @",
        "SELECT /* a /* b */ traceparent='@' */ 1",
        "/*traceparent='no'*/ SELECT 1 /*traceparent='@'*/"
      })
  void isFoundInAnyComment(String sql) {
    assertThat(TraceComment.find(sql.replace("@", PARENT))).hasToString(PARENT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT '/*traceparent=@*/'",
        "SELECT E'\\' /*traceparent=@*/'",
        "SELECT $$ /*traceparent='@'*/ $$",
        "SELECT 1 AS \"--traceparent=@\"",
        "SET traceparent='@'",
        "SELECT 1 /*mytraceparent='@'*/",
        "SELECT 1 /*traceparent='@-more'*/",
        "SELECT 1 /*traceparent='00-00000000000000000000000000000000-00f067aa0ba902b7-01'*/",
        "SELECT 1 /*traceparent='ff-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01'*/",
        "SELECT 1 /*traceparent"
      })
  void dataAndInvalidValuesDoNotCount(String sql) {
    assertThat(TraceComment.find(sql.replace("@", PARENT))).isNull();
  }
}
