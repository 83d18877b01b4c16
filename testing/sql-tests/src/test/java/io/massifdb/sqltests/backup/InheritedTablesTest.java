package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tables that inherit from each other survive every way of copying them.
@Tag("slow")
class InheritedTablesTest {
  static final Path OBJECTS = Path.of("src/test/resources/inherited-tables.sql");

  static final String SHOWN =
      """
      SELECT concat_ws(' ', inhrelid::regclass, inhseqno, inhparent::regclass) FROM pg_inherits
      UNION ALL SELECT concat_ws(' ', attrelid::regclass, attname, attislocal, attinhcount)
        FROM pg_attribute JOIN pg_inherits ON inhrelid = attrelid WHERE attnum > 0
      UNION ALL SELECT concat_ws(' ', conrelid::regclass, conname, conislocal, coninhcount, connoinherit)
        FROM pg_constraint WHERE connamespace = 'public'::regnamespace
      UNION ALL SELECT concat_ws(' ', tableoid::regclass, id, name, size, founded) FROM place
      UNION ALL SELECT tag FROM tagged ORDER BY 1\
      """;

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private final String name = "kin" + NUMBERS.incrementAndGet();
  private Connection sql;
  private List<String> shown;

  @TempDir Path folder;

  @BeforeEach
  void create() throws Exception {
    try (Connection admin = CLUSTER.connect(0)) {
      run(admin, "CREATE DATABASE " + name);
    }
    sql = CLUSTER.connect(0, "massif", name);
    run(sql, Files.readString(OBJECTS));
    shown = rows(sql, SHOWN);
    assertThat(shown).contains("port 2 place", "capital 200 seat 4 1900");
  }

  @AfterEach
  void close() throws SQLException {
    sql.close();
  }

  private String moment() throws SQLException {
    run(sql, "SELECT pg_sleep(0.002)");
    String moment = rows(sql, "SELECT massif_cluster_time()").getFirst();
    run(sql, "SELECT pg_sleep(0.002)");
    return " AS OF SYSTEM TIME '" + moment + "'";
  }

  @Test
  void clonesAndRestoredDatabasesHaveTheirOwnTree() throws SQLException {
    run(
        sql,
        "BACKUP DATABASE %s INTO '%s'".formatted(name, folder),
        "RESTORE DATABASE %s FROM LATEST IN '%s' WITH new_db_name = '%1$s_restored'"
            .formatted(name, folder),
        "CREATE DATABASE %s_cloned TEMPLATE %1$s".formatted(name));
    for (String suffix : List.of("_restored", "_cloned")) {
      try (Connection copy = CLUSTER.connect(0, "massif", name + suffix)) {
        assertThat(rows(copy, SHOWN)).as(suffix).isEqualTo(shown);
        run(copy, "DELETE FROM place", "DROP TABLE place CASCADE");
      }
    }
    assertThat(rows(sql, SHOWN)).isEqualTo(shown);
  }

  @Test
  void aBackupOfAParentHasItsLaterHeirsToo() throws SQLException {
    String from = " FROM LATEST IN '" + folder + "'";
    run(
        sql,
        "BACKUP TABLE place, tagged INTO '" + folder + "'",
        "CREATE TABLE village () INHERITS (town)",
        "INSERT INTO village (code) VALUES (9)",
        "BACKUP TABLE place, tagged INTO LATEST IN '" + folder + "'");
    List<String> all = rows(sql, SHOWN);
    run(sql, "DROP TABLE place, tagged CASCADE", "RESTORE TABLE place, tagged" + from);
    assertThat(rows(sql, SHOWN)).isEqualTo(all);
    run(sql, "RESTORE TABLE town" + from + " WITH new_table_name = 'spare'");
    assertThat(rows(sql, "SELECT count(*) FROM spare")).containsExactly("4");
    assertThat(rows(sql, "SELECT count(*) FROM place")).containsExactly("7");
    run(sql, "ALTER TABLE spare DROP founded");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "TRUNCATE place | place",
        "DROP TABLE place CASCADE | place",
        "DROP TABLE town CASCADE | town",
        "DROP TABLE port, capital | place"
      })
  void aMistakeIsUndone(String mistake, String table) throws SQLException {
    String before = moment();
    run(sql, mistake, "RESTORE TABLE " + table + before);
    assertThat(rows(sql, SHOWN)).isEqualTo(shown);
  }

  @Test
  void thePastHasTheHeirsOfItsTimeForThoseWhoMayStillReadThem() throws SQLException {
    run(sql, "CREATE ROLE " + name, "GRANT SELECT ON place TO " + name);
    String before = moment();
    String count = "SELECT count(*) FROM place" + before;
    run(sql, "CREATE TABLE village () INHERITS (town)", "INSERT INTO village (code) VALUES (9)");
    run(sql, "SET ROLE " + name);
    assertThat(rows(sql, count)).containsExactly("6");
    run(sql, "RESET ROLE", "ALTER TABLE joined NO INHERIT place");
    assertThat(rows(sql, count)).containsExactly("6");
    assertThat(rows(sql, "SELECT count(*) FROM ONLY place" + before)).containsExactly("1");
    run(sql, "SET ROLE " + name);
    assertThatThrownBy(() -> rows(sql, count)).hasMessageContaining("permission denied");
  }
}
