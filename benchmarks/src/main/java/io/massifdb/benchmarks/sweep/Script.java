package io.massifdb.benchmarks.sweep;

import java.util.List;
import java.util.Set;

/// One row of the sweep.
///
/// @param size the usual value of `:n` in the statements
record Script(String name, int size, Set<Trait> traits, List<Section> sections) {
  /// How a script differs from one that PgJDBC sends to both servers as simple queries.
  enum Trait {
    /// The timed statements are prepared, with `:i` as their parameter.
    PREPARED,
    /// The same, and each repeated statement is one JDBC batch.
    BATCH,
    /// The timed statements are a file for `massif sql`, and for psql on PostgreSQL.
    SHELL,
    /// MassifDB is reached through its own driver.
    DRIVER,
    /// MassifDB is one durable node in the client's process.
    EMBEDDED,
    /// PostgreSQL lacks the statements, so the script shows only how the time grows.
    ALONE
  }

  enum Purpose {
    SET_UP,
    TIMED,
    /// Not timed, but both servers must give the same answers.
    CHECK,
    /// Removes what dropping the schema would leave behind.
    FINALLY
  }

  /// @param repeated whether the statements run once for each `:i` from 1 to `:n`
  record Section(Purpose purpose, boolean repeated, List<String> statements) {}

  boolean is(Trait trait) {
    return traits.contains(trait);
  }
}
