package io.massifdb.benchmarks;

import io.massifdb.sqllogictest.everyday.EverydaySuite;
import io.massifdb.sqllogictest.everyday.NamedQuery;
import io.massifdb.sqllogictest.everyday.QueryFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Tables and queries that [EverydayCommand] times. Each suite has the schema of its name.
enum QuerySuite {
  /// The queries of ORMs, which read few rows.
  EVERYDAY {
    @Override
    void load(Connection connection, int scale) throws SQLException {
      EverydaySuite.load(connection, scale);
    }

    @Override
    QueryFile queries() {
      return EverydaySuite.queries();
    }
  },

  /// Joins and filters that read much of a table.
  REPORTS {
    @Override
    void load(Connection connection, int scale) throws SQLException, IOException {
      String script = resource("reports-schema.sql").replace(":scale", Integer.toString(scale));
      List<String> statements = new ArrayList<>();
      for (NamedQuery statement : QueryFile.parse(script).queries()) {
        int batches = statement.sql().contains(":batch") ? scale : 1;
        for (int batch = 0; batch < batches; batch++) {
          statements.add(statement.sql().replace(":batch", Integer.toString(batch)));
        }
      }
      EverydaySuite.execute(connection, statements);
    }

    @Override
    QueryFile queries() throws IOException {
      return QueryFile.parse(resource("reports-queries.sql"));
    }
  };

  /// Drops the suite's schema and makes it again.
  abstract void load(Connection connection, int scale) throws SQLException, IOException;

  abstract QueryFile queries() throws IOException;

  private static String resource(String name) throws IOException {
    try (InputStream bytes = QuerySuite.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(bytes, name).readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
