package io.massifdb.jdbc.spring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The properties that follow from an application's URLs. Its own properties win over them.
final class BootDefaults {
  private static final List<String> SCHEMA_PROPERTIES =
      List.of(
          "spring.jpa.generate-ddl",
          "spring.jpa.properties.jakarta.persistence.schema-generation.database.action");

  private final Function<String, @Nullable String> properties;
  private final Predicate<String> hasClass;

  private BootDefaults(Function<String, @Nullable String> properties, Predicate<String> hasClass) {
    this.properties = properties;
    this.hasClass = hasClass;
  }

  static Map<String, Object> of(
      Function<String, @Nullable String> properties, Predicate<String> hasClass) {
    return new BootDefaults(properties, hasClass).all();
  }

  private Map<String, Object> all() {
    Map<String, Object> defaults = new LinkedHashMap<>();
    for (String group : List.of("spring.datasource", "spring.flyway", "spring.liquibase")) {
      if (get(group + ".url").startsWith("jdbc:massif:")) {
        defaults.put(group + ".driver-class-name", "io.massifdb.jdbc.MassifDriver");
      }
    }
    if (get("spring.datasource.url").startsWith("jdbc:massif:embedded:mem:")
        && get("spring.datasource.hikari.jdbc-url").isEmpty()
        && get("spring.datasource.jndi-name").isEmpty()) {
      // These match Boot's defaults for an in-memory H2.
      defaults.put("spring.test.database.replace", "none");
      defaults.put("spring.sql.init.mode", "always");
      if (!managesSchema()) {
        defaults.put("spring.jpa.hibernate.ddl-auto", "create-drop");
      }
    }
    return defaults;
  }

  private String get(String name) {
    try {
      return Objects.requireNonNullElse(properties.apply(name), "");
    } catch (IllegalArgumentException e) {
      return "?"; // An unresolved placeholder is for Boot to report, if it needs the value.
    }
  }

  private boolean managesSchema() {
    return isActive("spring.flyway", "org.flywaydb.core.Flyway")
        || isActive("spring.liquibase", "liquibase.Liquibase")
        || SCHEMA_PROPERTIES.stream().anyMatch(name -> !get(name).isEmpty());
  }

  private boolean isActive(String group, String type) {
    return hasClass.test(type) && !get(group + ".enabled").equalsIgnoreCase("false");
  }
}
