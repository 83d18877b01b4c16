package io.massifdb.sqlengine.state.contention;

import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.sqlfrontend.fingerprint.NormalizedText;
import io.massifdb.systemcatalog.activity.ShownStatements;
import io.massifdb.systemcatalog.activity.TargetName;
import io.massifdb.systemcatalog.state.Activity.Party;
import io.massifdb.systemcatalog.state.LockTarget;
import java.util.function.Supplier;

/// The DETAIL of 40001 and 40P01: the table, the key and the other statement.
public final class ConflictDetail {
  private ConflictDetail() {}

  /// Adds the detail. The key and the statement are left out for a role that may not see them. The
  /// statement has no constants, because applications show errors to users who share one role.
  ///
  /// @param changed whether the other transaction changed the row rather than only locking it
  public static SqlException addTo(
      SqlException error, Incident incident, boolean changed, Rights rights) {
    LockTarget target = incident.target();
    TargetName name = TargetName.of(target, rights, EvaluationContext.NONE);
    Party other = incident.other();
    if (target == null || (name.equals(TargetName.NONE) && other == null)) {
      return error;
    }
    String who = other == null ? "another transaction" : "process " + other.pid();
    String what = what(target, name);
    String cause;
    if (incident.kind() == Incident.Kind.DEADLOCK) {
      cause = "Process " + incident.party().pid() + " waits for " + what + ", blocked by " + who;
    } else if (target instanceof LockTarget.OnRelation) {
      cause = capital(what) + " was altered or locked by " + who;
    } else {
      cause = capital(what) + (changed ? " was changed by " : " was locked by ") + who;
    }

    String sentence =
        other != null && ShownStatements.areVisible(other.user(), rights)
            ? cause + ": " + NormalizedText.of(other.statement()).text()
            : cause + ".";
    return withLine(error, sentence)
        .withSubject(new SqlException.Subject(name.schema(), name.table(), null, null));
  }

  /// Adds the client's own statement that a repeat of its transaction did not get past. The first
  /// conflict may have been over another row, which the client never saw.
  public static SqlException addChangedResult(SqlException error, String statement) {
    return withLine(
        error,
        "In a repeat of the transaction, an earlier statement had another result: "
            + NormalizedText.of(statement).text());
  }

  private static SqlException withLine(SqlException error, String line) {
    String before = error.detail();
    return error.withDetail(
        before == null || before.equals(error.message()) ? line : before + "\n" + line);
  }

  /// Adds the table name to a NOWAIT error, since the range that raised it knows only the key.
  public static SqlException namingRelation(
      SqlException error, Incident incident, Supplier<Rights> rights) {
    if (!error.message().equals("could not obtain lock on row")) {
      return error;
    }
    String table = TargetName.of(incident.target(), rights.get(), EvaluationContext.NONE).table();
    return table == null
        ? error
        : new SqlException(error.state(), error.message() + " in relation \"" + table + "\"");
  }

  private static String capital(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }

  private static String what(LockTarget target, TargetName name) {
    if (target instanceof LockTarget.Advisory) {
      return "advisory lock " + name.key();
    }
    if (name.table() == null) {
      return target instanceof LockTarget.OnRow ? "an internal key" : "an object of the catalog";
    }
    String table = "table \"" + name.qualified() + "\"";
    if (!(target instanceof LockTarget.OnRow)) {
      return table;
    }
    return (name.key() == null ? "a row" : "key " + name.key()) + " of " + table;
  }
}
