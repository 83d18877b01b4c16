package io.massifdb.fuzzer.cross;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Outcome.Failure;
import io.massifdb.fuzzer.compare.Server;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The documented differences that a case may meet. The summary of a run counts each by its name.
final class CrossAllowances {
  /// A statement that matches `statement` and fails with this state and words that match these.
  private record Limit(String name, String statement, String state, String words) {}

  private static final List<Limit> LIMITS =
      List.of(
          new Limit(
              "a row whose deferrable key it tries earlier",
              ".* ON CONFLICT DO NOTHING.*",
              "55000",
              "deferrable"),
          new Limit("an upsert of a row that a view hides", ".* DO UPDATE .*", "55000", "hides"),
          new Limit(
              "an upsert of a row that a policy hides, whatever its WHERE says",
              ".* DO UPDATE .* WHERE .*",
              "42501",
              "\\(USING expression\\)"),
          new Limit(
              "an index that reaches the partition of another owner",
              "CREATE (UNIQUE )?INDEX .*ON t\\d+ .*",
              "42501",
              "must be owner of table t\\d+_p"),
          new Limit(
              "to change a table while its triggers or checks are pending",
              "(ALTER TABLE|DROP FUNCTION) .*",
              "55006",
              "pending trigger events"),
          new Limit(
              "a write through a view that prunes a partition without a replica identity",
              "(UPDATE|DELETE FROM) t\\d+_v\\d+ .*",
              "55000",
              "_p\\w+\" because it does not have a replica identity"));

  /// The state that a statement leaves behind if MassifDB accepts it and PostgreSQL does not.
  enum Effect {
    NONE,
    /// The case ends, unless it can roll the statement back.
    CHANGE,
    /// The case ends even within a transaction, so that CHECK TABLE sees the rows.
    KEYS_TO_CHECK
  }

  /// Why MassifDB need not fail as PostgreSQL did.
  record Allowance(String name, Effect effect) {}

  /// A statement that matches `statement`, and whose state and message in PostgreSQL match `error`.
  ///
  /// @param instead the errors that MassifDB may meet by going on
  private record Leniency(
      String name, String statement, String error, Predicate<Failure> instead, Effect effect) {}

  private static final List<Leniency> LENIENCIES =
      List.of(
          new Leniency(
              "PostgreSQL refuses DDL while deferred checks are pending",
              ".*",
              ".*has pending trigger events.*",
              failure -> !failure.state().matches("(XX|08|57).*"),
              Effect.CHANGE),
          new Leniency(
              "PostgreSQL refuses DO NOTHING beside a deferrable key",
              ".* ON CONFLICT DO NOTHING.*",
              ".*does not support deferrable.*",
              CrossAllowances::concernsARow,
              Effect.CHANGE),
          new Leniency(
              "PostgreSQL refuses DETACH without SELECT on a referring table",
              ".* DETACH PARTITION .*",
              "42501 .*SELECT fk\\..*",
              CrossAllowances::concernsARow,
              Effect.CHANGE),
          new Leniency(
              "PostgreSQL checks no foreign key of an owner that has revoked its own SELECT",
              ".*",
              "42501 [^\n"
                  + "]*permission denied for table \\w+\\s+Where: SQL statement \"SELECT 1 FROM"
                  + " [^\n"
                  + "]* FOR KEY SHARE OF x\".*",
              CrossAllowances::concernsARow,
              Effect.KEYS_TO_CHECK),
          new Leniency(
              "PostgreSQL looks up the names in a retyped column's constraints again",
              "ALTER TABLE \\w+ ALTER \\w+ TYPE (?!.*vault).*",
              "42501 [^\n]*permission denied for schema vault",
              CrossAllowances::concernsARow,
              Effect.CHANGE),
          new Leniency(
              "PostgreSQL refuses a pattern class under a nondeterministic collation",
              "CREATE INDEX .*",
              "0A000 .*nondeterministic collations are not supported for operator class.*",
              _ -> false,
              Effect.CHANGE),
          new Leniency(
              "PostgreSQL keeps the plan of an SQL function after a column is dropped",
              ".*",
              "42703 [^\n]*attribute \\d+ of type \\w+ has been dropped\\s+Where: SQL function.*",
              CrossAllowances::concernsARow,
              Effect.CHANGE),
          new Leniency(
              "PostgreSQL sets no virtual column's expression beside a check or a publication",
              ".* SET EXPRESSION .*",
              "0A000 .*not supported for virtual generated columns in tables.*",
              failure -> concernsARow(failure) || isInvalidDdl(failure),
              Effect.CHANGE),
          new Leniency(
              "PostgreSQL prunes no partition without a replica identity by a parameter",
              "(CALL|SELECT|EXECUTE) .*",
              ".*_p\\w+\" because it does not have a replica identity.*",
              CrossAllowances::concernsARow,
              Effect.CHANGE),
          new Leniency(
              "PostgreSQL checks a key before a later row of the upsert frees it",
              "INSERT .*\\), \\(.* DO UPDATE SET (u|s|flag) .*",
              "(23505|23P01) .*",
              _ -> false,
              Effect.KEYS_TO_CHECK));

  private static final Pattern REFERENCED = Pattern.compile("Table \"(\\w+)\" references");

  private static final Pattern DENIED_ACTION =
      Pattern.compile(
          "permission denied for table (\\w+)\\s+Where: SQL statement \"(UPDATE|DELETE) [^\n]*"
              + "OPERATOR\\(pg_catalog");

  private CrossAllowances() {}

  /// Names the documented limit for which MassifDB refused the statement.
  static Optional<String> refusal(String sql, Outcome actual) {
    return LIMITS.stream()
        .filter(limit ->
            actual instanceof Failure(String state, String message)
                && state.equals(limit.state())
                && Pattern.compile(limit.words()).matcher(message).find()
                && sql.matches(limit.statement()))
        .map(Limit::name)
        .findFirst();
  }

  /// Finds the reason why MassifDB need not fail as PostgreSQL did.
  static Optional<Allowance> otherError(String sql, Outcome expected, Outcome actual, Server massif)
      throws CrossDifference {
    if (!(expected instanceof Failure first)) {
      return Optional.empty();
    }
    for (Leniency leniency : LENIENCIES) {
      if (sql.matches("(?s)" + leniency.statement())
          && (first.state() + " " + first.message()).matches("(?s)" + leniency.error())
          && (!(actual instanceof Failure second) || leniency.instead().test(second))) {
        return Optional.of(
            new Allowance(
                leniency.name(), actual instanceof Failure ? Effect.NONE : leniency.effect()));
      }
    }
    if (actual instanceof Failure second) {
      return bothRefuse(sql, first, second).map(name -> new Allowance(name, Effect.NONE));
    }
    Matcher action = DENIED_ACTION.matcher(first.message());
    if (action.find() && ownerLacksOnlySelect(action.group(1), action.group(2), massif)) {
      return Optional.of(
          new Allowance(
              "PostgreSQL runs no action for an owner that has revoked its own SELECT",
              Effect.KEYS_TO_CHECK));
    }
    Matcher referenced = REFERENCED.matcher(first.message());
    if (sql.startsWith("TRUNCATE")
        && referenced.find()
        && enforcesNoKey(referenced.group(1), massif)) {
      return Optional.of(
          new Allowance(
              "PostgreSQL lets a key that is not enforced hinder TRUNCATE, if the table has had"
                  + " triggers",
              Effect.CHANGE));
    }
    return Optional.empty();
  }

  /// PostgreSQL's error does not name the privilege, and MassifDB must still demand the other one.
  private static boolean ownerLacksOnlySelect(String table, String privilege, Server massif)
      throws CrossDifference {
    String query =
        ("SELECT relname FROM pg_class WHERE oid = '%s'::regclass AND has_table_privilege(relowner,"
                + " oid, '%s') AND NOT has_table_privilege(relowner, oid, 'SELECT')")
            .formatted(table, privilege);
    return !CrossDifference.require(massif, query).isEmpty();
  }

  private static boolean enforcesNoKey(String table, Server massif) throws CrossDifference {
    String query =
        "SELECT conname FROM pg_constraint WHERE contype = 'f' AND conrelid = '"
            + table
            + "'::regclass"
            + " AND pg_get_constraintdef(oid) NOT LIKE '%NOT ENFORCED%'";
    return CrossDifference.require(massif, query).isEmpty();
  }

  /// A statement that breaks several rules may report any of them.
  private static Optional<String> bothRefuse(String sql, Failure first, Failure second) {
    String states = first.state() + " and " + second.state();
    if (sql.matches("(CREATE|ALTER|DROP) .*") && isInvalidDdl(first) && isInvalidDdl(second)) {
      return Optional.of("both refuse DDL, with " + states);
    }
    if (first.message().contains("updated partition constraint for default partition")
        && second.message().contains("must include all partitioning columns")) {
      return Optional.of(
          "both refuse a partition that fits neither a key nor the default partition");
    }
    return concernsARow(first) && concernsARow(second)
        ? Optional.of("both refuse a row, with " + states)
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
