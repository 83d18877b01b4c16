package io.massifdb.jdbc.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionEffectsTest {
  @Test
  void findsTheSettingsOfEveryStatement() {
    String sql =
        """
        /* a /* nested */ comment */ SET A = 1; set session "B" . c to ';'; -- set d = 1
        SET /* x */ TIME ZONE 'UTC'; RESET e; set schema 'x';
        select $q$; set f = 1$q$, E'\\'; set g = 1', pg_catalog.set_config('H.i', lower(?), false)
        """;
    assertThat(SessionEffects.of(sql))
        .isEqualTo(SessionEffects.setting("a", "b.c", "timezone", "e", "search_path", "h.i"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "update t set a = 1; update t set b = '; set role x'",
        "SET LOCAL ROLE a",
        "set transaction read only; set constraints all deferred",
        "set transaction_isolation = 'serializable'",
        "select set_config(?, lower(?), true)",
        "-- '",
        "/* */ select '",
        "/* */ select \"",
        "/*"
      })
  void leavesNothing(String sql) {
    assertThat(SessionEffects.of(sql)).isEqualTo(SessionEffects.NONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"RESET ALL", "discard all", "select 1;reset session authorization"})
  void changesSettingsWithoutNamingThem(String sql) {
    assertThat(SessionEffects.of(sql)).isEqualTo(SessionEffects.setting());
  }
}
