package io.massifdb.sqltests.ranges;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static io.massifdb.testkit.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// CONFIGURE ZONE and its views, on four nodes: eu has the zones a, b and c, and us has d.
@Timeout(60)
class ConfigureZoneTest {
  private static final String URL =
      "jdbc:massif:embedded:mem:zones?nodes=4&localities=region=eu,zone=a:region=eu,zone=b:region=eu,zone=c:region=us,zone=d";
  private static final String VIOLATIONS = "massif_internal.massif_placement_violations";
  private static Connection sql;

  @BeforeAll
  static void connect() throws SQLException {
    sql = DriverManager.getConnection(URL);
    run(sql, "CREATE TABLE plain (id INT PRIMARY KEY)", "CREATE VIEW a_view AS SELECT 1");
  }

  @AfterAll
  static void close() throws SQLException {
    sql.close();
  }

  private static String zone(Connection connection, String table) throws SQLException {
    return rows(
            connection,
            "SELECT inherited_from, num_replicas, constraints, lease_preferences, gc_ttl_seconds"
                + " FROM massif_internal.massif_zones WHERE table_id = '"
                + table
                + "'::regclass::oid")
        .getFirst();
  }

  @Test
  void nodesShowWhereTheyStand() throws SQLException {
    assertThat(
            rows(
                sql,
                "SELECT locality, region, zone FROM massif_internal.massif_nodes WHERE node_id ="
                    + " 4"))
        .containsExactly("region=us,zone=d|us|d");
  }

  @Test
  @Tag("long")
  @Tag("zones")
  void rangesFollowAndTheViewSaysWhatIsLeftToDo() throws Exception {
    run(
        sql,
        "CREATE TABLE placed (id INT PRIMARY KEY)",
        "INSERT INTO placed VALUES (1)",
        "ALTER TABLE placed CONFIGURE ZONE USING constraints = '[+region=eu]', lease_preferences ="
            + " '[[+zone=b]]'");
    eventually(() -> {
      assertThat(rows(sql, "TABLE " + VIOLATIONS)).isEmpty();
      assertThat(rows(sql, "SELECT leaseholder FROM massif_ranges_of('placed')")).contains("2");
    });
    assertThat(
            rows(
                sql,
                "SELECT replicas @> '{1,2,3}', cardinality(replicas) FROM"
                    + " massif_ranges_of('placed')"))
        .containsExactly("t|3");
    assertThat(rows(sql, "SELECT 4 = ANY(replicas) FROM massif_ranges_of('plain')"))
        .containsExactly("t");
    assertThat(rows(sql, "TABLE placed")).containsExactly("1");
    run(sql, "DROP TABLE placed");
  }

  @Test
  void aPartitionHasItsParentsPlacementUntilItGetsItsOwn() throws SQLException {
    try (Connection session = DriverManager.getConnection(URL)) {
      run(
          session,
          "BEGIN",
          "CREATE TABLE sales (region text) PARTITION BY LIST (region)",
          "CREATE TABLE sales_us PARTITION OF sales FOR VALUES IN ('us')",
          "ALTER TABLE sales CONFIGURE ZONE USING gc.ttlseconds = 7200");
      assertThat(zone(session, "sales_us")).isEqualTo("TABLE massif.public.sales|3|[]|[]|7200");
      run(
          session,
          "ALTER TABLE sales_us CONFIGURE ZONE USING constraints = '[+region=us]', num_replicas ="
              + " 1");
      assertThat(zone(session, "sales_us"))
          .isEqualTo("TABLE massif.public.sales_us|1|[+region=us]|[]|7200");
      run(session, "ROLLBACK");
    }
  }

  @Test
  @Tag("long")
  @Tag("zones")
  void rowsLieInTheRegionOfTheirPartition() throws Exception {
    run(
        sql,
        "CREATE TABLE people (id int, region text) PARTITION BY LIST (region)",
        "CREATE TABLE people_eu PARTITION OF people FOR VALUES IN ('eu')",
        "CREATE TABLE people_us PARTITION OF people FOR VALUES IN ('us')",
        "ALTER TABLE people CONFIGURE ZONE USING constraints = '[+region=eu]'",
        "ALTER TABLE people_us CONFIGURE ZONE USING constraints = '[+region=us]', num_replicas = 1",
        "INSERT INTO people VALUES (1, 'eu'), (2, 'eu')");
    String replicas = "SELECT DISTINCT unnest(replicas) FROM massif_ranges_of('%s') ORDER BY 1";
    eventually(() -> {
      assertThat(rows(sql, replicas.formatted("people_eu"))).containsExactly("1", "2", "3");
      assertThat(rows(sql, replicas.formatted("people_us"))).containsExactly("4");
    });
    run(sql, "UPDATE people SET region = 'us' WHERE id = 2");
    assertThat(rows(sql, "TABLE people_eu")).containsExactly("1|eu");
    assertThat(rows(sql, "TABLE people_us")).containsExactly("2|us");
    run(sql, "DROP TABLE people");
  }

  @Test
  void fieldsAreInheritedOneByOne() throws SQLException {
    try (Connection session = DriverManager.getConnection(URL)) {
      run(session, "CREATE TABLE t (id INT PRIMARY KEY)", "BEGIN");
      assertThat(zone(session, "t")).isEqualTo("RANGE default|3|[]|[]|14400");
      run(
          session,
          "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 7200",
          "ALTER DATABASE massif CONFIGURE ZONE USING num_replicas = 4, lease_preferences ="
              + " '[[+zone=a], [+region=eu, -zone=b]]'");
      assertThat(zone(session, "t"))
          .isEqualTo("DATABASE massif|4|[]|[[+zone=a], [+region=eu, -zone=b]]|7200");
      run(
          session,
          "ALTER TABLE t CONFIGURE ZONE USING constraints = '{\"+region=eu,-zone=a\": 2,"
              + " +region=us: 1}', lease_preferences = '[]', num_replicas = COPY FROM PARENT",
          "ALTER DATABASE massif CONFIGURE ZONE DISCARD");
      String own = "TABLE massif.public.t|4|{\"+region=eu,-zone=a\": 2, +region=us: 1}|[]|7200";
      assertThat(zone(session, "t")).isEqualTo(own);
      assertThat(rows(session, "SHOW ZONE CONFIGURATION FOR DATABASE massif").getFirst())
          .startsWith("RANGE default|ALTER RANGE default")
          .contains("7200");
      assertThat(rows(session, "SHOW ALL ZONE CONFIGURATIONS"))
          .anyMatch(row -> row.startsWith("TABLE massif.public.t|"));

      String shown =
          rows(session, "SHOW ZONE CONFIGURATION FROM TABLE t").getFirst().split("\\|", 2)[1];
      run(session, "ALTER TABLE t CONFIGURE ZONE DISCARD", shown);
      assertThat(zone(session, "t")).isEqualTo(own);
      run(session, "ALTER TABLE t CONFIGURE ZONE USING num_replicas = DEFAULT");
      assertThat(zone(session, "t")).startsWith("TABLE massif.public.t|3|");
      run(session, "ROLLBACK");
      assertThat(zone(session, "t")).isEqualTo("RANGE default|3|[]|[]|14400");
    }
  }

  @Test
  void aConfigurationOutlastsChangesOfItsTable() throws SQLException {
    run(
        sql,
        "CREATE TABLE old (id INT PRIMARY KEY, v INT)",
        "INSERT INTO old VALUES (1, 1)",
        "ALTER TABLE old CONFIGURE ZONE USING gc.ttlseconds = 60",
        "ALTER TABLE old ALTER id TYPE BIGINT",
        "TRUNCATE old",
        "COMMENT ON TABLE old IS 'x'",
        "ALTER TABLE old RENAME TO renamed");
    try (Connection other = DriverManager.getConnection(URL + "&node=3")) {
      assertThat(zone(other, "renamed")).isEqualTo("TABLE massif.public.renamed|3|[]|[]|60");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          TABLE plain   | num_replicas = 0                         | 22023 | from 1 to 15
          TABLE plain   | num_replicas = 2                         | 22023 | survive no failure
          TABLE plain   | num_replicas = 5                         | 22023 | 4 can take one
          TABLE plain   | gc.ttlseconds = -1                       | 22023 | whole number
          TABLE plain   | gc.ttlseconds = 99999999999999999999     | 22023 | whole number
          TABLE plain   | constraints = '[+region=mars]'           | 22023 | no node matches
          TABLE plain   | constraints = '[+zone=a, -zone=a]'       | 22023 | no node matches
          TABLE plain   | constraints = '[+region=us]'             | 22023 | 1 can take one
          TABLE plain   | constraints = '{+region=us: 2}'          | 22023 | too few nodes
          TABLE plain   | constraints = '{+region=eu: 4}'          | 22023 | num_replicas is 3
          TABLE plain   | constraints = '[region=eu]'              | 22023 | is no constraint
          TABLE plain   | constraints = '[+rack=1]'                | 22023 | but no "rack"
          TABLE plain   | constraints = '{+zone=a}'                | 22023 | the form is
          TABLE plain   | lease_preferences = '[+zone=a]'          | 22023 | the form is
          TABLE plain   | constraints = '[-zone=d]', lease_preferences = '[[+zone=d]]' | 22023 | lease preference
          TABLE plain   | colour = 1                               | 22023 | parameter "colour"
          TABLE plain   | range_max_bytes = 1                      | 0A000 | range_max_bytes
          TABLE plain   | num_replicas = 1, num_replicas = 3       | 42601 | redundant
          TABLE missing | num_replicas = 1                         | 42P01 | missing
          TABLE a_view  | num_replicas = 1                         | 42809 | not a table
          DATABASE nope | num_replicas = 1                         | 3D000 | nope
          INDEX plain_pkey | num_replicas = 1                      | 0A000 | INDEX
          RANGE meta    | num_replicas = 1                         | 0A000 | other than default
          """)
  void whatCannotBeIsRefused(String target, String values, String state, String message) {
    assertFails("ALTER " + target + " CONFIGURE ZONE USING " + values, state, message);
  }

  @Test
  void aParentCannotContradictWhatInheritsFromIt() throws SQLException {
    run(
        sql,
        "CREATE TABLE child (id INT)",
        "BEGIN",
        "ALTER TABLE child CONFIGURE ZONE USING constraints = '{+region=eu: 2}'");
    assertFails(
        "ALTER DATABASE massif CONFIGURE ZONE USING num_replicas = 1", "22023", "public.child");
    run(sql, "ROLLBACK", "ALTER TABLE IF EXISTS missing CONFIGURE ZONE DISCARD");
  }

  @Test
  void showNamesWhatIsMissing() {
    assertFails("SHOW ZONE CONFIGURATION FROM TABLE missing", "42P01", "missing");
    assertFails("SHOW ZONE CONFIGURATION FROM DATABASE nope", "3D000", "nope");
  }

  private static void assertFails(String statement, String state, String message) {
    assertThatThrownBy(() -> run(sql, statement))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            SQLException.class, error -> assertThat(error.getSQLState()).isEqualTo(state));
  }
}
