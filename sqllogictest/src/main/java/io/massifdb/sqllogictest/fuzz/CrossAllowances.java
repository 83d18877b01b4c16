package io.massifdb.sqllogictest.fuzz;

import io.massifdb.sqllogictest.fuzz.Outcome.Failure;
import java.util.List;
import java.util.Optional;

/// The documented differences that a case may meet. The summary of a run counts each by its name.
final class CrossAllowances {
  /// A statement that matches `statement` and fails with this state and these words.
  private record Limit(String name, String statement, String state, String words) {}

  private static final List<Limit> LIMITS =
      List.of(
          new Limit(
              "a row whose deferrable key it tries earlier",
              ".* ON CONFLICT DO NOTHING.*",
              "55000",
              "deferrable"),
          new Limit(
              "an upsert of a row that a barrier view hides", ".* DO UPDATE .*", "55000", "hides"),
          new Limit(
              "an upsert of a row that a policy hides, whatever its WHERE says",
              ".* DO UPDATE .* WHERE .*",
              "42501",
              "(USING expression)"),
          new Limit(
              "to change a table while its triggers or checks are pending",
              "(ALTER TABLE|DROP FUNCTION) .*",
              "55006",
              "pending trigger events"),
          new Limit(
              "a MERGE beside a pruned partition without a replica identity",
              "MERGE .*",
              "55000",
              "does not have a replica identity"));

  private CrossAllowances() {}

  /// Names the documented limit for which MassifDB refused the statement.
  static Optional<String> refusal(String sql, Outcome actual) {
    return LIMITS.stream()
        .filter(limit ->
            actual instanceof Failure(String state, String message)
                && state.equals(limit.state())
                && message.contains(limit.words())
                && sql.matches(limit.statement()))
        .map(Limit::name)
        .findFirst();
  }

  /// Names the reason why MassifDB need not fail as PostgreSQL did.
  static Optional<String> otherError(String sql, Outcome expected, Outcome actual) {
    // This happens only in a transaction block, which the case then rolls back in both servers.
    if (expected instanceof Failure pending
        && pending.message().contains("has pending trigger events")
        && !(actual instanceof Failure other && other.state().matches("(XX|08|57).*"))) {
      return Optional.of("PostgreSQL refuses DDL while deferred checks are pending");
    }
    if (sql.contains(" ON CONFLICT DO NOTHING")
        && expected instanceof Failure first
        && first.message().contains("does not support deferrable")
        && !(actual instanceof Failure second && !concernsARow(second))) {
      return Optional.of("PostgreSQL refuses DO NOTHING beside a deferrable key");
    }
    if (sql.matches("ALTER TABLE \\w+ (DISABLE|ENABLE ALWAYS) TRIGGER \\w+")
        && expected instanceof Failure first
        && first.state().equals("42704")
        && !(actual instanceof Failure)) {
      return Optional.of("MassifDB only warns of a missing trigger");
    }
    if (sql.contains(" DETACH PARTITION ")
        && expected instanceof Failure first
        && first.state().equals("42501")
        && first.message().contains("SELECT fk.")
        && !(actual instanceof Failure second && !concernsARow(second))) {
      return Optional.of("PostgreSQL refuses DETACH without SELECT on a referring table");
    }
    if (sql.startsWith("REINDEX")
        && expected instanceof Failure first
        && first.state().equals("25001")
        && !(actual instanceof Failure)) {
      return Optional.of(
          "PostgreSQL refuses to reindex a partitioned table in a transaction block");
    }
    if (sql.matches("(CALL|SELECT|EXECUTE) .*")
        && expected instanceof Failure first
        && first.message().matches("(?s).*_p\\w+\" because it does not have a replica identity.*")
        && !(actual instanceof Failure second && !concernsARow(second))) {
      return Optional.of(
          "PostgreSQL prunes no partition without a replica identity by a parameter");
    }
    if (sql.matches("(CREATE|ALTER|DROP) .*")
        && expected instanceof Failure first
        && actual instanceof Failure second
        && isInvalidDdl(first)
        && isInvalidDdl(second)) {
      return Optional.of("both refuse DDL, with " + first.state() + " and " + second.state());
    }
    if (expected instanceof Failure first
        && first.state().equals("42501")
        && actual instanceof Failure second
        && second.message().contains("does not have a replica identity")) {
      return Optional.of("both refuse a write that lacks a privilege and a replica identity");
    }
    // A statement that breaks several rules may report any of them.
    return expected instanceof Failure first
            && actual instanceof Failure second
            && concernsARow(first)
            && concernsARow(second)
        ? Optional.of("both refuse a row, with " + first.state() + " and " + second.state())
        : Optional.empty();
  }

  /// The role lacks a right, or an object is missing or of another kind. Often both hold.
  private static boolean isInvalidDdl(Failure failure) {
    return failure.state().startsWith("42") && !failure.state().equals("42601");
  }

  private static boolean concernsARow(Failure failure) {
    return failure.state().matches("2[123]...|44000|P0001")
        || failure.message().contains("moving row to another partition")
        || failure.message().contains("violates row-level security");
  }
}
