package io.massifdb.sqltests.limits;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Variables and cursors count against the memory limit, and give all of it back.
@Timeout(60)
@Tag("slow")
class SessionMemoryTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static Connection session;

  @BeforeAll
  static void prepare() throws SQLException {
    session = CLUSTER.connect(0);
    run(
        session,
        "SET query_memory_limit = '4MB'",
        """
        CREATE TYPE pair AS (n int, v text[]);
        CREATE FUNCTION down(n int, v text, copies bool) RETURNS int LANGUAGE plpgsql AS $$ BEGIN
          IF n = 0 THEN RETURN 0; END IF;
          IF copies THEN v := v || n; END IF;
          RETURN down(n - 1, v, copies) + 1; END $$;
        CREATE FUNCTION wide(n int) RETURNS SETOF pair LANGUAGE plpgsql AS $$ BEGIN
          FOR i IN 1..n LOOP RETURN NEXT (i, ARRAY[repeat('x', 50000) || i]); END LOOP; END $$\
        """);
  }

  @AfterAll
  static void close() throws SQLException {
    session.close();
  }

  @AfterEach
  void everythingIsGivenBack() throws SQLException {
    run(session, "ROLLBACK", "CLOSE ALL");
    assertThat(services().memory().usedBytes()).isZero();
    assertThat(services().spill().usedBytes()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a text[]; BEGIN FOR i IN 1..100 LOOP a[i] := repeat('x', 200000) || i; END LOOP",
        "a text[] := array_fill(''::text, '{100}'); BEGIN FOR i IN 1..100 LOOP a[i] := repeat('x',"
            + " 200000) || i; END LOOP",
        "a numeric[]; BEGIN FOR i IN 1..9000 LOOP a := a || (1e2000 + i); END LOOP",
        "s text := 'x'; BEGIN FOR i IN 1..24 LOOP s := s || s; END LOOP",
        "j jsonb := to_jsonb(repeat('x', 300000)); BEGIN FOR i IN 1..5 LOOP j := j || j; END LOOP",
        "p pair; BEGIN FOR i IN 1..100 LOOP p.v[i] := repeat('x', 200000); END LOOP",
        "r record; BEGIN SELECT repeat('x', 5000000) INTO r",
        "BEGIN PERFORM down(50, repeat('x', 200000), true)",
        "c refcursor; BEGIN FOR i IN 1..2000 LOOP c := NULL; OPEN c FOR SELECT i; END LOOP",
        "c refcursor; s text; BEGIN FOR i IN 1..100 LOOP s := repeat('x', 200000) || i; c := NULL;"
            + " OPEN c FOR SELECT s; END LOOP",
        "c refcursor; BEGIN FOR i IN 1..100 LOOP c := NULL; OPEN c FOR SELECT repeat('x', 2000) ||"
            + " g FROM generate_series(1, 100) g; MOVE c; END LOOP"
      })
  void growthEndsAtTheLimit(String block) {
    assertThatThrownBy(() -> run(session, "DO $$ DECLARE " + block + "; END $$"))
        .hasMessageContaining("variables and cursors")
        .isInstanceOfSatisfying(
            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("53200"));
  }

  @Test
  void aSharedValueCountsOnce() throws SQLException {
    assertThat(rows(session, "SELECT down(50, repeat('x', 200000), false)")).containsExactly("50");
    assertThatThrownBy(() -> run(session, "SELECT down(9999, repeat('x', 200000), false)"))
        .hasMessageContaining("stack depth");
  }

  @Test
  void aVariableKeepsItsValueWhenTheNextIsRefused() {
    assertThatThrownBy(() ->
            run(
                session,
                "DO $$ DECLARE s text := 'x'; BEGIN FOR i IN 1..24 LOOP s := s || s; END LOOP;"
                    + " EXCEPTION WHEN out_of_memory THEN RAISE 'kept %', length(s); END $$"))
        .hasMessageContaining("kept 2097152");
  }

  @Test
  void returnedRowsAndThoseOfCursorsGoToDisk() throws SQLException {
    run(session, "BEGIN", "DECLARE w CURSOR FOR SELECT n FROM wide(200)");
    assertThat(rows(session, "FETCH w")).containsExactly("1");
    assertThat(services().spill().usedBytes()).isGreaterThan(4 << 20);
    run(
        session,
        "DECLARE c SCROLL CURSOR WITH HOLD FOR SELECT g, (g, 'a'), repeat('x', 1000) FROM"
            + " generate_series(1, 9000) g",
        "COMMIT");
    assertThat(services().spill().usedBytes()).isGreaterThan(4 << 20);
    assertThat(services().memory().usedBytes()).isBetween(1L, 2L << 20);
    assertThat(rows(session, "FETCH ABSOLUTE -2 c").getFirst()).startsWith("8999|(8999,a)|x");
    List<String> back = rows(session, "FETCH BACKWARD ALL c");
    assertThat(back).hasSize(8998);
    for (int i = 0; i < back.size(); i++) {
      assertThat(back.get(i)).startsWith((8998 - i) + "|(" + (8998 - i));
    }
  }

  private static SqlServices services() {
    return CLUSTER.running().nodes().getFirst().node().services();
  }
}
