package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// What DDL declares without effect comes back from a backup, and is copied with its database.
class DeclaredObjectsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  static final Path OBJECTS = Path.of("src/test/resources/declared-objects.sql");

  /// A query for all that the system tables show of the objects.
  static final Path SHOWN = Path.of("src/test/resources/declared-objects-shown.sql");

  @Test
  void copiesShowTheSameDeclarations(@TempDir Path folder) throws Exception {
    String query = Files.readString(SHOWN);
    try (Connection original = CLUSTER.connect(0)) {
      run(original, Files.readString(OBJECTS).split(";\n"));
      List<String> shown = rows(original, query);
      assertThat(shown)
          .contains(
              "t u {fillfactor=70}",
              "clustered on t_pkey",
              "cast from mood to text: a cast",
              "collation side.plain: a collation",
              "statistics object agreeing: statistics");
      run(
          original,
          "BACKUP DATABASE massif INTO '" + folder + "'",
          "RESTORE DATABASE massif FROM LATEST IN '" + folder + "' WITH new_db_name = 'restored'",
          "CREATE DATABASE cloned TEMPLATE massif");
      for (String database : List.of("restored", "cloned")) {
        try (Connection copy = CLUSTER.connect(0, "massif", database)) {
          assertThat(rows(copy, query)).as(database).isEqualTo(shown);
        }
      }
    }
  }
}
