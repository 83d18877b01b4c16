package io.massifdb.importer;

import io.massifdb.shell.input.SqlToken;
import java.sql.SQLWarning;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.postgresql.util.PSQLWarning;
import org.postgresql.util.ServerErrorMessage;

/// Finds what the target lacks by running every statement of the import in a transaction that is
/// rolled back. Unlike a list of missing features, this cannot go out of date.
final class Trial {
  /// A table, function, schema or other object does not exist.
  private static final Set<String> UNDEFINED = Set.of("42P01", "42883", "3F000", "42704");

  private final Server target;
  private final boolean leavesOut;
  private final Report report;

  /// The names in the heads of the statements that failed.
  private final Set<String> missing = new HashSet<>();

  private int consequences;

  private Trial(Server target, boolean leavesOut, Report report) {
    this.leavesOut = leavesOut;
    this.target = target;
    this.report = report;
  }

  /// @param scratch names the empty database that stands in for a target that cannot be used
  /// @param probe the [Subscription#probe]
  static void run(
      Servers servers,
      boolean inPlace,
      String scratch,
      Globals globals,
      SchemaDump dump,
      String probe,
      Steps.Plan plan,
      Report report)
      throws ImportException {
    Server admin = servers.targetAdmin();
    // A run that was killed may have left it.
    String drop = "DROP DATABASE IF EXISTS " + Sql.name(scratch) + " WITH (FORCE)";
    admin.run(drop);
    if (!inPlace) {
      admin.run(DatabaseLocales.create(scratch, servers.source()));
    }
    try (Server target = inPlace ? servers.target().another() : admin.with("dbname", scratch)) {
      Trial trial = new Trial(target, !servers.source().scope().isEverything(), report);
      trial.subscribe(probe);
      Constants constants = new Constants(servers.source(), trial);
      trial.run(globals, dump, constants);
      if (!dump.first().isEmpty()) {
        RoutineBodies.check(servers.source(), trial, constants, plan.trustedRoutines(), report);
      }
      TenantGrouping grouping = plan.grouping();
      if (grouping != null) {
        trial.group(grouping);
      }
      target.run("ROLLBACK");
    } finally {
      admin.run(drop);
    }
  }

  /// Shows that the cluster can subscribe, and that a node reaches the source and is let in.
  private void subscribe(String probe) throws ImportException {
    target.run("BEGIN");
    try {
      target.run(probe);
    } catch (ImportException e) {
      // A connection error that leaves this session alive is about the node's link to the source.
      if (e.isPassing() && !(e.sqlState().startsWith("08") && target.isConnected())) {
        throw e;
      }
      report.block(e.during(Subscription.SUBSCRIBING).text());
    }
    target.run("ROLLBACK");
  }

  private void run(Globals globals, SchemaDump dump, Constants constants) throws ImportException {
    target.run("BEGIN");
    for (Globals.Change change : globals.changes(target, Set.of(), report)) {
      attempt(
          change.sql(),
          this::note,
          failure -> {
            if (change.optional()) {
              report.warn(Globals.leftOut(change, failure));
            } else {
              report.block(failure.during(change.label()).text());
            }
          });
    }
    for (String statement :
        Stream.concat(dump.first().stream(), dump.atCutOver().stream()).toList()) {
      if (attempt(statement, this::note, failure -> refused(statement, failure))
          && !statement.startsWith("COMMENT ")) {
        for (String refusal : constants.refusedIn(statement)) {
          report.block(Excerpt.label(statement) + ": " + refusal);
        }
      }
    }
    if (consequences > 0) {
      report.block(
          Output.count(consequences, "further statement") + " would fail for lack of those");
    }
  }

  /// Comes last, since its failure leaves the transaction unusable.
  private void group(TenantGrouping grouping) throws ImportException {
    try {
      grouping.apply(target, report::warn);
    } catch (ImportException e) {
      if (e.isPassing()) {
        throw e;
      }
      report.block(e.text());
    }
  }

  Server target() {
    return target;
  }

  /// Whether the target has refused to create an object of this name.
  boolean hasRefused(String name) {
    return missing.contains(name);
  }

  /// Whether an error says that such an object is missing.
  boolean isConsequence(String sqlState, String message) {
    return UNDEFINED.contains(sqlState)
        && Stream.of(message.split("[\\s\".(),]+")).anyMatch(missing::contains);
  }

  /// Runs a statement, and undoes it if it fails. Returns whether it has succeeded.
  boolean attempt(String sql, Consumer<SQLWarning> notices, Consumer<ImportException> failures)
      throws ImportException {
    target.run("SAVEPOINT trial");
    try {
      target.run(sql + "; RELEASE trial", notices);
      return true;
    } catch (ImportException e) {
      if (e.isPassing()) {
        throw e;
      }
      target.run("ROLLBACK TO trial; RELEASE trial");
      failures.accept(e);
      return false;
    }
  }

  /// Keeps the warnings, and the notices about clauses without effect.
  private void note(SQLWarning notice) {
    ServerErrorMessage message =
        notice instanceof PSQLWarning known ? known.getServerErrorMessage() : null;
    if (message != null
        && ("WARNING".equals(message.getSeverity()) || message.getDetail() != null)) {
      report.warn("the target says: " + Server.describe(message));
    }
  }

  /// A missing table also fails its indexes and grants, which would bury the cause.
  private void refused(String statement, ImportException failure) {
    List<SqlToken> tokens = SqlToken.all(statement);
    boolean consequence =
        UNDEFINED.contains(failure.sqlState())
            ? isConsequence(failure.sqlState(), failure.text())
            : statement.contains(" OWNER TO ")
                && tokens.stream().map(SqlToken::value).anyMatch(missing::contains);
    if (consequence) {
      consequences++;
    } else {
      boolean mayBeLeftOut = leavesOut && UNDEFINED.contains(failure.sqlState());
      report.block(
          Excerpt.refusal(statement, failure)
              + (mayBeLeftOut ? "; if it needs what is left out, leave it out too" : ""));
    }
    if (tokens.getFirst().is("CREATE")) {
      // pg_dump writes key words in upper case, so the first other word begins the name.
      tokens.stream()
          .dropWhile(token -> token.text().matches("[A-Z]+"))
          .takeWhile(token -> token.is(".") || (token.isName() && !token.text().matches("[A-Z]+")))
          .reduce((_, last) -> last)
          .ifPresent(name -> missing.add(name.value()));
    }
  }
}
