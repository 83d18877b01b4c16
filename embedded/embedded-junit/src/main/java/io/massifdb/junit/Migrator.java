package io.massifdb.junit;

import javax.sql.DataSource;

/// Builds a schema in Java, such as by Flyway or Liquibase; see [MassifTest#migrators]. An
/// implementation needs a constructor without parameters.
public interface Migrator {
  /// @param database an empty database, or one on which the earlier migrations have run
  void migrate(DataSource database) throws Exception;
}
