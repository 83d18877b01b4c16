package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.kvapi.FormatFeature;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Finalizing names the objects that may rely on PostgreSQL 15's behaviour.
@Tag("slow")
@Timeout(120)
class UpgradeLeftoversTest {
  private static final String OBJECTS =
      """
      CREATE ROLE left_hr CREATEROLE;
      CREATE TABLE left_parent (id int PRIMARY KEY, rate numeric);
      CREATE INDEX left_cubes ON left_parent ((rate ^ 3));
      CREATE TABLE left_child (id int REFERENCES left_parent ON DELETE CASCADE);
      CREATE FUNCTION left_noted() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        DELETE FROM left_parent RETURNING old.id INTO new.id; RETURN NULL; END $$;
      CREATE FUNCTION left_harmless() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        INSERT INTO left_child VALUES (1) RETURNING id INTO new.id; RETURN new; END $$;
      CREATE FUNCTION left_opened() RETURNS refcursor LANGUAGE plpgsql AS $$
        DECLARE c CURSOR FOR SELECT 1; BEGIN OPEN c; RETURN c; END $$;
      CREATE TRIGGER left_gone AFTER DELETE ON left_child FOR EACH ROW EXECUTE FUNCTION left_noted();
      CREATE TRIGGER left_new AFTER INSERT ON left_child FOR EACH ROW EXECUTE FUNCTION left_noted()
      """;

  @Test
  void finalizingNamesEachObjectOnce(@TempDir Path directory) throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-14.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection session = cluster.connect(1, "massif");
        Statement sql = session.createStatement()) {
      assertThat(session.getMetaData().getDatabaseMajorVersion())
          .isEqualTo(PostgresVersion.V15.major());
      sql.execute(OBJECTS);

      assertThat(warningsOfFinalizing(sql))
          .filteredOn(it -> it.contains("left_"))
          .map(it -> it.replaceFirst(" (of|has) .*", ""))
          .containsExactlyInAnyOrder(
              "index left_cubes",
              "trigger left_gone",
              "function public.left_noted",
              "function public.left_opened",
              "role left_hr");
      assertThat(warningsOfFinalizing(sql)).isEmpty();
    }
  }

  private static List<String> warningsOfFinalizing(Statement sql) throws SQLException {
    sql.execute("SET CLUSTER SETTING version = '" + FormatFeature.newest().version() + "'");
    List<String> warnings = new ArrayList<>();
    for (SQLWarning it = sql.getWarnings(); it != null; it = it.getNextWarning()) {
      warnings.add(it.getMessage());
    }
    return warnings;
  }
}
