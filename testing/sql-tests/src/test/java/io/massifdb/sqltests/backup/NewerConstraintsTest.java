package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The constraints of PostgreSQL 17 and 18 survive every way of copying a table, together with the
/// rows that they tolerate.
@Tag("slow")
class NewerConstraintsTest {
  static final Path OBJECTS = Path.of("src/test/resources/newer-constraints.sql");

  static final String SHOWN =
      """
      SELECT conrelid::regclass::text, conname, pg_get_constraintdef(oid), obj_description(oid, 'pg_constraint')
      FROM pg_constraint WHERE connamespace = 'public'::regnamespace
      UNION ALL SELECT 'offer', NULL, offer::text, NULL FROM offer
      UNION ALL SELECT 'visit', NULL, visit::text, NULL FROM visit ORDER BY 1, 2\
      """;

  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @TempDir Path folder;

  @Test
  void copiesKeepTheConstraintsAndTheRows() throws Exception {
    try (Connection original = CLUSTER.connect(0)) {
      run(original, Files.readString(OBJECTS));
      List<String> shown = rows(original, SHOWN);
      assertThat(shown).contains("offer|noted|NOT NULL note NOT VALID|from now on");
      run(
          original,
          "BACKUP DATABASE massif INTO '" + folder + "'",
          "RESTORE DATABASE massif FROM LATEST IN '" + folder + "' WITH new_db_name = 'restored'",
          "CREATE DATABASE cloned TEMPLATE massif");
      String moment = rows(original, "SELECT massif_cluster_time()").getFirst();
      run(original, "TRUNCATE offer, visit");
      run(original, "RESTORE TABLE offer, visit AS OF SYSTEM TIME '" + moment + "'");
      assertThat(rows(original, "SELECT id FROM offer WHERE note IS NULL")).containsExactly("-1");
      // The temporal foreign key now finds its key in a table that was not restored.
      moment = rows(original, "SELECT massif_cluster_time()").getFirst();
      run(
          original,
          "DROP TABLE offer, visit",
          "RESTORE TABLE offer, visit AS OF SYSTEM TIME '" + moment + "'");
      assertThat(rows(original, SHOWN)).isEqualTo(shown);
      for (String database : List.of("restored", "cloned")) {
        try (Connection copy = CLUSTER.connect(0, "massif", database)) {
          assertThat(rows(copy, SHOWN)).as(database).isEqualTo(shown);
          for (String table : List.of("price", "offer", "visit")) {
            assertThat(rows(copy, "CHECK TABLE " + table)).isEmpty();
          }
          assertThatThrownBy(() -> run(copy, "DELETE FROM price WHERE valid @> 12"))
              .hasMessageContaining("foreign key");
          assertThatThrownBy(() -> run(copy, "INSERT INTO price VALUES (1, '[9,11)')"))
              .hasMessageContaining("price1_pkey");
          assertThatThrownBy(() -> run(copy, "INSERT INTO offer VALUES (1)"))
              .hasMessageContaining("not-null");
          run(
              copy,
              "SET session_replication_role = replica",
              "DELETE FROM price WHERE valid @> 12");
          assertThat(rows(copy, "CHECK TABLE offer"))
              .singleElement()
              .asString()
              .contains("offer_item_valid_fkey");
        }
      }
    }
  }
}
