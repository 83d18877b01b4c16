package io.massifdb.sqlengine.execution.nested;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Which statements a routine may run. */
final class Nestable {

  private Nestable() {}

  static void require(ParsedStatement parsed) {
    switch (parsed.statement()) {
      case Utility.Begin _,
          Utility.Commit _,
          Utility.Rollback _,
          Utility.Savepoint _,
          Utility.Release _,
          Utility.RollbackTo _ ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "unsupported transaction command in a routine");
      case Utility.Copy _ ->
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
      case Utility.Analyze it when it.vacuum() -> "VACUUM";
      case Utility.Upkeep it when it.command().equals("VACUUM") -> "VACUUM";
      case Ddl.CreateIndex it when it.concurrently() -> "CREATE INDEX CONCURRENTLY";
      case Ddl.Reindex it when it.concurrently() -> "REINDEX CONCURRENTLY";
      case Ddl.Drop it when it.concurrently() -> "DROP INDEX CONCURRENTLY";
      case Ddl.Drop it when it.kind() == Ddl.ObjectKind.DATABASE -> "DROP DATABASE";
      case Ddl.CreateDatabase _ -> "CREATE DATABASE";
      case Utility.Discard(String what) when !Set.of("plans", "sequences").contains(what) ->
          "DISCARD " + what.toUpperCase(Locale.ROOT);
      case JobStatement it when !it.isShow() -> it.command();
      default -> null;
    };
  }
}
