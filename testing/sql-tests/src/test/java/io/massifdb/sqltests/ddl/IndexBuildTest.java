package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Builds of indexes on tables that are large enough for ingestion. A build encodes entries from
/// vectors, and `CHECK TABLE` from single rows as writers do, so that statement is the judge.
@Tag("slow")
class IndexBuildTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String TABLE =
      """
      CREATE TYPE mood AS ENUM ('sad', 'fine');
      CREATE TYPE pair AS (a int, b text);
      CREATE EXTENSION citext;
      CREATE FUNCTION third(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1 / 3; END';
      CREATE TABLE t (
        id numeric, part text, gone int, i2 int2, i8 int8, yes bool, f float8, num numeric, s text,
        c char(5), raw bytea, u uuid, day date, span interval, j jsonb, list int[], m mood, p pair,
        ci citext, de text COLLATE "de-x-icu", r int4range, ip inet, o oid, sparse int,
        PRIMARY KEY (part, id));
      INSERT INTO t SELECT
        round(i / 10.0, 2), chr(97 + i % 3), i, nullif(i % 9 - 4, 0), (i - 1200) * 5000000000,
        nullif(i % 3, 2) = 1, nullif(i % 5, 4) * -0.5::float8, round(nullif(i % 7, 0) / 2.0, 1 + i % 3),
        nullif(left(md5(i::text), i % 33), 'a') || 'é', left('a b  ', i % 6),
        decode(left('00ff0001' || md5(i::text), i % 7 * 2), 'hex'), md5(i::text)::uuid,
        date '1969-01-01' + i, (ARRAY['1 mon', '30 days', NULL])[1 + i % 3]::interval,
        jsonb_build_object('k', round(i % 4, i % 2), 'tags', ARRAY[i % 5]),
        nullif(ARRAY[i % 4, nullif(i % 6, 1)], '{0,0}'), (enum_range(NULL::mood))[i % 3],
        (i % 4, nullif(i % 3, 0)::text)::pair, (ARRAY['Ab', 'aB', 'c'])[i % 4],
        (ARRAY['Äpfel', 'apfel', 'Zug'])[i % 4], int4range(i, i + i % 3), inet '10.0.0.0' + i,
        (4294960000 + i)::oid, CASE WHEN i % 4 > 0 THEN i END
      FROM generate_series(1, 2500) i;
      ALTER TABLE t DROP gone, ADD late text DEFAULT 'added';
      """;

  private static final List<String> INDEXES =
      List.of(
          "INDEX ON t (i2, i8, yes, f, num, s, c, raw, u, day, span, o, late)",
          "INDEX ON t (s DESC, c DESC NULLS LAST, raw DESC, u DESC, i2 NULLS FIRST, yes DESC)",
          "INDEX ON t (j, list, m, p, ci, de DESC, r, ip)",
          "INDEX ON t (id DESC) INCLUDE (s, j, p, list, late)",
          "UNIQUE INDEX ON t (sparse, i2) INCLUDE (raw)",
          "UNIQUE INDEX ON t (i2, u) NULLS NOT DISTINCT",
          "INDEX ON t ((100 / (sparse % 5)), upper(s) COLLATE \"de-x-icu\") WHERE sparse % 5 > 0",
          "INDEX ON t (third(sparse), md5(repeat(s, 3)), (j ->> 'k')) WHERE yes",
          "INDEX ON t ((1)) WHERE i8 IS NULL",
          "INDEX ON t USING gin (list, j)",
          "INDEX ON t USING gin (to_tsvector('simple', s)) WHERE NOT yes");

  @Test
  void everyKindOfIndexGetsTheEntriesThatWritersWouldMake() throws SQLException {
    try (Connection session = CLUSTER.connect(0)) {
      run(session, TABLE, "SET work_mem = '256kB'");
      for (String index : INDEXES) {
        run(session, "CREATE " + index.replace("INDEX", "INDEX CONCURRENTLY"));
      }
      assertThat(rows(session, "CHECK TABLE t")).isEmpty();

      run(
          session,
          "BEGIN",
          "DELETE FROM t WHERE id < 3",
          "UPDATE t SET s = 'changed', late = NULL WHERE id > 245",
          "REINDEX TABLE t",
          "ALTER TABLE t ADD UNIQUE (day)",
          "COMMIT");
      assertThat(rows(session, "CHECK TABLE t")).isEmpty();
      assertThat(rows(session, "SELECT count(*) FROM t WHERE s = 'changed'")).containsExactly("50");

      assertThatThrownBy(() -> run(session, "CREATE UNIQUE INDEX ON t (sparse) NULLS NOT DISTINCT"))
          .hasMessageContaining("Key (sparse)=(null) is duplicated");
      assertThatThrownBy(() -> run(session, "CREATE INDEX ON t ((100 / (sparse % 5)))"))
          .hasMessageContaining("division by zero");
    }
  }
}
