package io.massifdb.sqltests.systemtables;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.massifdb.sqltests.TestCluster;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A question about one object takes the same work in a small schema and in a large one, even right
/// after DDL. The measure is allocated bytes, which also count what a catalog function enumerates.
@Tag("slow")
class SystemTableWorkTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final int FEW = 20;
  private static final int MANY = 400;
  private static final int ROUNDS = 5;

  /// No key leads to these rows.
  private static final String SCAN = "SELECT count(*) FROM pg_index WHERE indisprimary";

  private static final Map<String, Long> SMALL = new LinkedHashMap<>();
  private static final Map<String, Long> LARGE = new LinkedHashMap<>();

  static Stream<String> lookups() {
    return Stream.of(
        "SELECT typname FROM pg_type WHERE oid = 23",
        "SELECT oid FROM pg_type WHERE typname IN ('int4', '_t7', 'e7')",
        "SELECT format_type(oid, NULL) FROM pg_type WHERE typelem = 'e7'::regtype",
        "SELECT relname, pg_table_is_visible(oid) FROM pg_class WHERE relname ~ '^(t7_pkey)$'",
        "SELECT relname FROM pg_class WHERE relname LIKE 't7\\_%'",
        "SELECT format_type(atttypid, atttypmod), col_description(attrelid, attnum)"
            + " FROM pg_attribute WHERE attrelid = 't7'::regclass",
        "SELECT pg_get_expr(adbin, adrelid) FROM pg_attrdef WHERE adrelid = 't7'::regclass",
        "SELECT pg_get_indexdef(indexrelid), indexrelid::regclass FROM pg_index"
            + " WHERE indrelid = 't7'::regclass",
        "SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 't7'::regclass",
        "SELECT conname FROM pg_constraint WHERE confrelid = 't7'::regclass",
        "SELECT 1 FROM pg_constraint WHERE conname = 't7_n_check'",
        "SELECT objid FROM pg_depend WHERE refobjid = 't7'::regclass",
        "SELECT seqstart FROM pg_sequence WHERE seqrelid = 't7_id_seq'::regclass",
        "SELECT enumlabel FROM pg_enum WHERE enumtypid = 'e7'::regtype",
        "SELECT oid::regprocedure FROM pg_proc WHERE proname = 'lower'",
        "SELECT indexdef FROM pg_indexes WHERE tablename = 't7'",
        "SELECT column_default FROM information_schema.columns WHERE table_name = 't7'",
        "SELECT 1 FROM information_schema.tables WHERE table_schema = 'public' AND table_name ="
            + " 't7'",
        "SELECT obj_description('t7'::regclass, 'pg_class'), pg_get_serial_sequence('t7', 'id')",
        // Rails joins like this for each model, and JDBC's getPrimaryKeys like the last query.
        """
        SELECT a.attname, pg_get_expr(d.adbin, d.adrelid), t.typname FROM pg_attribute a
        LEFT JOIN pg_attrdef d ON (d.adrelid, d.adnum) = (a.attrelid, a.attnum)
        LEFT JOIN pg_type t ON t.oid = a.atttypid WHERE a.attrelid = 't7'::regclass\
        """,
        """
        SELECT i.relname FROM pg_class t JOIN pg_index x ON x.indrelid = t.oid
        JOIN pg_class i ON i.oid = x.indexrelid LEFT JOIN pg_namespace n ON n.oid = i.relnamespace
        WHERE t.relname = 't7' AND n.nspname = ANY (current_schemas(false))\
        """,
        """
        SELECT a.attname FROM (SELECT indrelid, indkey, generate_subscripts(indkey, 1) place
          FROM pg_index WHERE indrelid = 't7'::regclass AND indisprimary) i
        JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = i.indkey[i.place]\
        """,
        """
        SELECT a.attname, (information_schema._pg_expandarray(i.indkey)).n FROM pg_class t
        JOIN pg_attribute a ON a.attrelid = t.oid JOIN pg_namespace n ON n.oid = t.relnamespace
        JOIN pg_index i ON i.indrelid = a.attrelid JOIN pg_class x ON x.oid = i.indexrelid
        WHERE n.nspname = 'public' AND t.relname = 't7' AND i.indisprimary\
        """);
  }

  @BeforeAll
  static void measureAlone() {
    TestCluster.stopShared();
  }

  @BeforeAll
  static void measure() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      createTables(connection, 0, FEW);
      measureAll(connection, SMALL);
      createTables(connection, FEW, MANY);
      measureAll(connection, LARGE);
    }
  }

  static void createTables(Connection connection, int from, int to) throws SQLException {
    run(connection, "BEGIN");
    for (int i = from; i < to; i++) {
      run(
          connection,
          """
          CREATE TYPE e# AS ENUM ('a');
          CREATE TABLE t# (id serial PRIMARY KEY, n int CHECK (n > 0), state e#, up int REFERENCES t#);
          COMMENT ON TABLE t# IS 'table #'
          """
              .replace("#", Integer.toString(i)));
    }
    run(connection, "COMMIT");
  }

  /// The least of several rounds counts, because background work allocates too.
  private static void measureAll(Connection connection, Map<String, Long> bytes)
      throws SQLException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    for (int round = 0; round < ROUNDS; round++) {
      for (String sql : Stream.concat(lookups(), Stream.of(SCAN)).toList()) {
        run(connection, "BEGIN", "COMMENT ON TABLE t0 IS 'changed'");
        long before = threads.getTotalThreadAllocatedBytes();
        List<String> found = rows(connection, sql);
        bytes.merge(sql, threads.getTotalThreadAllocatedBytes() - before, Math::min);
        run(connection, "ROLLBACK");
        assertThat(found).describedAs(sql).isNotEmpty();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("lookups")
  void aLookupDoesNotGrowWithTheSchema(String sql) {
    assertThat(LARGE.get(sql)).isLessThan(SMALL.get(sql) * 3 / 2);
  }

  @Test
  void theMeasureSeesAScanGrow() {
    assertThat(LARGE.get(SCAN)).isGreaterThan(SMALL.get(SCAN) * 3);
  }
}
