package io.massifdb.sqlengine.execution.nested;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which statements a routine may run. */
final class Nestable {

  private Nestable() {}

  static void require(ParsedStatement parsed) {
    switch (parsed.statement()) {
      case Statement.Begin _,
          Statement.Commit _,
          Statement.Rollback _,
          Statement.Savepoint _,
          Statement.Release _,
          Statement.RollbackTo _ ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "unsupported transaction command in a routine");
      case Statement.Copy _ ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "cannot COPY to/from client in a routine");
      default -> {}
    }
    String command = outsideTransactions(parsed);
    if (command != null) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION, command + " cannot be executed from a function");
    }
  }

  /** The name of a command that is no part of a transaction; null for any other. */
  private static @Nullable String outsideTransactions(ParsedStatement parsed) {
    return switch (parsed.statement()) {
      case Statement.Analyze it when it.vacuum() -> "VACUUM";
      case Statement.Upkeep it when it.command().equals("VACUUM") -> "VACUUM";
      case Statement.CreateIndex it when it.concurrently() -> "CREATE INDEX CONCURRENTLY";
      case Statement.Reindex it when it.concurrently() -> "REINDEX CONCURRENTLY";
      case Statement.Drop it when it.concurrently() -> "DROP INDEX CONCURRENTLY";
      case Statement.Drop it when it.kind() == Statement.ObjectKind.DATABASE -> "DROP DATABASE";
      case Statement.CreateDatabase _ -> "CREATE DATABASE";
      case Statement.Discard(String what) when !Set.of("plans", "sequences").contains(what) ->
          "DISCARD " + what.toUpperCase(Locale.ROOT);
      case Statement.JobStatement it when !it.isShow() -> it.command();
      default -> null;
    };
  }
}
