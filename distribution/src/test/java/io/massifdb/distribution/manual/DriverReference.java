package io.massifdb.distribution.manual;

import static io.massifdb.distribution.manual.Page.code;
import static io.massifdb.distribution.manual.Page.plain;

import io.massifdb.jdbc.MassifDriver;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.postgresql.PGProperty;

/// The properties that the driver adds to those of PgJDBC.
final class DriverReference {
  private DriverReference() {}

  static Page page() throws SQLException {
    return new Page("Driver properties")
        .add(
            """
            Give them in the URL or as connection properties. The [JDBC driver](../guide/jdbc.md) also \
            takes the properties of PgJDBC, such as `user`, `password` and `sslmode`. An unknown \
            property that begins with `massif.` is an error.
            """)
        .table(List.of("property", "default", "meaning"), rows("jdbc:massif://localhost/massif"));
  }

  private static List<List<String>> rows(String url) throws SQLException {
    return Arrays.stream(new MassifDriver().getPropertyInfo(url, new Properties()))
        .filter(property -> PGProperty.forName(property.name) == null)
        .map(property ->
            List.of(
                code(property.name),
                code(Objects.requireNonNullElse(property.value, "")),
                plain(property.description)))
        .toList();
  }
}
