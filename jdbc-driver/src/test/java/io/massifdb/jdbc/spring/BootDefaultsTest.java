package io.massifdb.jdbc.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class BootDefaultsTest {
  private static final String URL = "spring.datasource.url";

  private static Map<String, Object> defaults(Map<String, String> given, String... classes) {
    Function<String, String> properties = given::get;
    return BootDefaults.of(properties, Set.of(classes)::contains);
  }

  @Test
  void otherDatabasesAreLeftAlone() {
    assertThat(defaults(Map.of())).isEmpty();
    assertThat(defaults(Map.of(URL, "jdbc:h2:mem:x"))).isEmpty();
  }

  @Test
  void dataThatLastsGetsTheDriverAndNothingElse() {
    for (String url : new String[] {"jdbc:massif://h/db", "jdbc:massif:embedded:file:d"}) {
      assertThat(defaults(Map.of(URL, url)))
          .isEqualTo(
              Map.of("spring.datasource.driver-class-name", "io.massifdb.jdbc.MassifDriver"));
    }
  }

  @Test
  void hibernateCreatesTablesInMemoryUnlessFlywayDoes() {
    String ddl = "spring.jpa.hibernate.ddl-auto";
    String flyway = "org.flywaydb.core.Flyway";
    String memory = "jdbc:massif:embedded:mem:x";
    assertThat(defaults(Map.of(URL, memory))).containsEntry(ddl, "create-drop");
    assertThat(defaults(Map.of(URL, memory), flyway)).doesNotContainKey(ddl);
    assertThat(defaults(Map.of(URL, memory, "spring.flyway.enabled", "false"), flyway))
        .containsKey(ddl);
  }

  @Test
  void aUrlThatOverridesTheOneInMemoryIsNeverDropped() {
    assertThat(
            defaults(
                Map.of(
                    URL,
                    "jdbc:massif:embedded:mem:x",
                    "spring.datasource.hikari.jdbc-url",
                    "jdbc:massif://h/db")))
        .containsOnlyKeys("spring.datasource.driver-class-name");
  }
}
