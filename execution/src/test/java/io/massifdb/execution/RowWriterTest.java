package io.massifdb.execution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// What an INSERT looks up before it writes.
class RowWriterTest {
  private final QueryHarness database = new QueryHarness();

  @Test
  void rowsWithoutAPrimaryKeyAreWrittenWithoutLookingForOthers() {
    database.run("CREATE TABLE heap (a int)");
    database.run("INSERT INTO heap VALUES (1), (2)");
    assertThat(database.data().insertedWithCheck()).isZero();
    assertThat(database.run("SELECT a FROM heap").rows()).hasSize(2);
  }

  @Test
  void keysOfUsersAreLookedFor() {
    database.run("CREATE TABLE keyed (a int PRIMARY KEY)");
    database.run("INSERT INTO keyed VALUES (1), (2)");
    assertThat(database.data().insertedWithCheck()).isEqualTo(2);
  }
}
