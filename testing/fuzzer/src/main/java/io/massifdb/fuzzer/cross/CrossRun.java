package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.compare.CrossDifference.require;
import static io.massifdb.fuzzer.compare.CrossDifference.requireEqual;
import static io.massifdb.fuzzer.cross.CrossServers.DATABASE;

import io.massifdb.fuzzer.cases.Case;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.compare.Comparison;
import io.massifdb.fuzzer.compare.Comparison.Verdict;
import io.massifdb.fuzzer.compare.CrossContents;
import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Plays one case in a new database of each server, up to its first difference.
final class CrossRun {
  private static final String SUPERUSER = "RESET ROLE";
  private static final Case EXACT = Case.query(Tree.word(""), false, false, false);

  /// @param steps the steps up to the difference
  /// @param effective those of them that may have changed something, and the last
  /// @param script what ran, for psql
  record Finding(
      CrossDifference difference, List<Tree> steps, List<Tree> effective, String script) {}

  private static final String NO_INDEX_SCANS = "SET enable_indexscan = off";

  private final CrossServers servers;
  private final Consumer<String> count;
  private final Server expected;
  private final Server actual;
  private final CrossBackup backup;
  private final CrossSubscriber subscriber;
  private final CrossPast past;
  private final CrossGroups groups;
  private final boolean grouped;
  private final StringBuilder script = new StringBuilder();
  private boolean hasSequences;
  private boolean inTransaction;
  private int sequencePosition;
  private boolean diverged;

  /// The statement that has set the present role.
  private String role = SUPERUSER;

  /// @param count receives a label for each statement and each allowed difference
  CrossRun(CrossServers servers, boolean grouped, Consumer<String> count) {
    this.grouped = grouped;
    this.servers = servers;
    this.count = count;
    expected = servers.postgres().connect(DATABASE);
    actual = servers.massif().connect(DATABASE);
    backup = new CrossBackup(servers, actual, this::print);
    subscriber = new CrossSubscriber(servers, actual);
    groups = new CrossGroups(servers.massif(), line -> script.append(line).append('\n'));
    past = new CrossPast(actual, line -> script.append(line).append('\n'));
  }

  Optional<Finding> play(List<Tree> steps) {
    List<Tree> played = new ArrayList<>();
    List<Tree> effective = new ArrayList<>();
    try (expected;
        actual;
        subscriber;
        groups) {
      prepare();
      for (Tree step : steps) {
        played.add(step);
        effective.add(step);
        if (!step(step.text())) {
          effective.removeLast();
        }
        if (diverged) {
          require(actual, SUPERUSER);
          CrossContents.check(actual, CrossContents.tables(actual), "CHECK TABLE");
          requireOfBoth("ROLLBACK; " + SUPERUSER);
          return Optional.empty();
        }
        if (grouped && !inTransaction) {
          groups.maybeMoveAfter(step.text(), count);
        }
      }
      finish();
      return Optional.empty();
    } catch (CrossDifference difference) {
      String roles = CrossTables.everybody();
      print(
          (inTransaction ? "ROLLBACK; " : "")
              + "RESET ROLE; DROP OWNED BY "
              + roles
              + " CASCADE; DROP ROLE "
              + roles);
      return Optional.of(new Finding(difference, played, effective, script.toString()));
    }
  }

  /// Whether MassifDB has accepted an allowed statement that PostgreSQL refused. The case then
  /// ended with CHECK TABLE.
  boolean hasDiverged() {
    return diverged;
  }

  private void prepare() throws CrossDifference {
    servers.clear();
    require(servers.postgres().admin(), "CREATE DATABASE " + DATABASE);
    require(servers.massif().admin(), "CREATE DATABASE " + DATABASE);
    if (grouped) {
      script.append("-- Only in MassifDB: " + CrossGroups.BY_DEFAULT + "\n");
      require(servers.massif().admin(), CrossGroups.BY_DEFAULT);
    }
    requireOfBoth(
        "CREATE ROLE "
            + String.join("; CREATE ROLE ", CrossDraft.ROLES)
            + "; GRANT CREATE ON SCHEMA public TO PUBLIC");
  }

  /// Returns whether the step may have changed something.
  private boolean step(String text) throws CrossDifference {
    assume(text.startsWith("SET ROLE") ? text.substring(0, text.indexOf(';')) : SUPERUSER);
    if (text.startsWith("BACKUP")) {
      backup.take(text);
    } else if (text.startsWith("CREATE PUBLICATION")) {
      for (String identity : require(expected, CrossSubscriber.IDENTITIES)) {
        requireOfBoth(identity);
      }
      requireOfBoth(CrossSubscriber.END_MARK);
      requireOfBoth(text);
      if (text.contains(CrossSubscriber.FOR_STANDBY)) {
        script.append("-- An emptied clone in MassifDB subscribes here.\n");
        subscriber.startStandby();
      } else {
        script.append("-- PostgreSQL subscribes here.\n");
        subscriber.start(expected);
      }
    } else if (text.startsWith(CrossTtl.STEP)) {
      if (new CrossTtl(servers, line -> script.append(line).append('\n')).play(text)) {
        count.accept("jobs of a TTL");
        alignSequences();
      }
    } else if (text.equals(CrossHistory.STEP)) {
      List<String> tables = compareRows();
      script.append(text).append('\n');
      new CrossHistory(servers, actual).compare(tables);
    } else if (text.equals(CrossDump.COMMAND)) {
      compareRows();
      script.append(text).append('\n');
      requireEqual(
          "pg_dump",
          "PostgreSQL",
          CrossDump.lines(servers.pgDump(), servers.postgres(), DATABASE),
          "MassifDB",
          CrossDump.linesWithoutOwnParameters(servers.pgDump(), servers.massif(), DATABASE));
    } else {
      return statements(text.replaceFirst("^SET ROLE .*\n", ""));
    }
    return true;
  }

  private void assume(String wanted) throws CrossDifference {
    if (!role.equals(wanted)) {
      requireOfBoth(wanted);
      role = wanted;
    }
  }

  private boolean statements(String text) throws CrossDifference {
    hasSequences |= text.contains("CREATE SEQUENCE") || text.contains("AS IDENTITY");
    boolean outdatesPlans = text.matches("(?s).*( ALTER \\w+ TYPE |ALTER ROLE |GRANT \\w+ TO ).*");
    if (CrossEmbeddings.makesApproximateIndex(text)) {
      script.append("-- Only in PostgreSQL: " + NO_INDEX_SCANS + "\n");
      require(expected, NO_INDEX_SCANS);
      count.accept("vector indexes");
    }
    boolean changed = false;
    boolean failed = false;
    for (String sql : text.split(CrossDraft.NEXT, -1)) {
      boolean ends = sql.equals("COMMIT") || sql.equals("ROLLBACK");
      inTransaction = sql.startsWith("BEGIN") || (inTransaction && !ends);
      if (diverged) {
        return true;
      }
      if (!failed || !inTransaction || sql.startsWith("ROLLBACK TO")) {
        boolean succeeded =
            (!failed && sql.equals("COMMIT") && CrossPrepared.suits(text, expected))
                ? commitInTwoPhases()
                : compare(failed && ends ? "ROLLBACK" : sql);
        changed |= succeeded && !sql.matches("SELECT .* FROM .*");
        if (outdatesPlans
            && (succeeded || ends)
            && sql.matches("(ALTER|GRANT|ROLLBACK|COMMIT).*")) {
          // PostgreSQL's trigger functions fail on a plan for a column's former type, and its plans
          // keep the policies that a role had.
          print("DISCARD PLANS");
          require(expected, "DISCARD PLANS");
        }
        if (failed && succeeded && inTransaction) {
          alignSequences();
          failed = false;
        }
        failed |= !succeeded;
      }
    }

    if (failed) {
      alignSequences();
    }
    return changed && !(failed && text.endsWith("COMMIT"));
  }

  private boolean commitInTwoPhases() throws CrossDifference {
    try {
      count.accept("transactions that commit in two phases");
      return compare(CrossPrepared.PREPARE)
          && compare(CrossPrepared.LIST)
          && compare(CrossPrepared.COMMIT);
    } finally {
      CrossPrepared.discard(expected);
      CrossPrepared.discard(actual);
    }
  }

  /// Neither server promises how many numbers a failed statement has drawn.
  private void alignSequences() throws CrossDifference {
    if (hasSequences) {
      sequencePosition += 1000;
      String align = "SELECT count(setval(seqrelid, " + sequencePosition + ")) FROM pg_sequence";
      requireOfBoth(role.equals(SUPERUSER) ? align : String.join("; ", SUPERUSER, align, role));
    }
  }

  /// Returns whether the statement succeeded.
  private boolean compare(String sql) throws CrossDifference {
    Outcome second = actual.run(past.forMassif(sql));
    Optional<String> limit = CrossAllowances.refusal(sql, second);
    if (limit.isPresent()) {
      count.accept(
          failsAlike(sql, second)
              ? "statements that failed"
              : "allowed: MassifDB refuses " + limit.get());
      return false;
    }
    print(sql);
    Outcome first = expected.run(past.forPostgres(sql));
    boolean succeeded = !(first instanceof Outcome.Failure);
    count.accept(succeeded ? "statements that succeeded" : "statements that failed");
    if (Comparison.compare(
            withoutModifiers(first), withoutModifiers(second), sql.startsWith("INSERT"), EXACT)
        instanceof Verdict.Different(String kind)) {
      Optional<CrossAllowances.Allowance> why =
          CrossAllowances.otherError(sql, first, second, actual);
      if (kind.equals("rows")
          && first instanceof Outcome.Rows one
          && second instanceof Outcome.Rows other) {
        requireEqual(
            CrossDifference.verb(sql) + ": rows",
            "PostgreSQL",
            lines(one),
            "MassifDB",
            lines(other));
      }
      if (why.isEmpty()) {
        throw new CrossDifference(
            CrossDifference.verb(sql) + ": " + kind,
            sql + "\nPostgreSQL: " + first.text() + "\nMassifDB:   " + second.text());
      }
      count.accept("allowed: " + why.get().name());
      diverged |=
          switch (why.get().effect()) {
            case NONE -> false;
            case CHANGE -> !inTransaction;
            case KEYS_TO_CHECK -> true;
          };
    }
    if (succeeded) {
      past.succeeded(sql, count);
    }
    return succeeded;
  }

  /// Tries a statement that MassifDB has refused, and leaves no change, so that the case goes on.
  private boolean failsAlike(String sql, Outcome refusal) throws CrossDifference {
    require(expected, inTransaction ? "SAVEPOINT trial" : "BEGIN");
    Outcome outcome = expected.run(past.forPostgres(sql));
    require(expected, inTransaction ? "ROLLBACK TO trial" : "ROLLBACK");
    return outcome instanceof Outcome.Failure first
        && refusal instanceof Outcome.Failure second
        && first.state().equals(second.state());
  }

  private static List<String> lines(Outcome.Rows rows) {
    return rows.rows().stream().map(row -> String.join(",", row)).toList();
  }

  /// [Comparison] allows different type modifiers, and then does not look at the rows. The driver
  /// calls a bigint `bigserial` if the server names its table, which MassifDB omits for RETURNING.
  private static Outcome withoutModifiers(Outcome outcome) {
    return outcome instanceof Outcome.Rows(var columns, var rows)
        ? new Outcome.Rows(
            Comparison.bare(columns).stream().map(it -> it.replace("bigserial", "int8")).toList(),
            rows)
        : outcome;
  }

  private void finish() throws CrossDifference {
    CrossContents.check(actual, compareRows(), "CHECK TABLE");
    backup.compare();
    subscriber.compare();
  }

  /// Returns the tables. Temporary objects go first, since no dump or backup has them.
  private List<String> compareRows() throws CrossDifference {
    assume(SUPERUSER);
    past.compareVersions();
    requireOfBoth("DISCARD TEMP");
    List<String> tables = CrossContents.tables(expected);
    requireEqual("tables", "PostgreSQL", tables, "MassifDB", CrossContents.tables(actual));
    print(CrossContents.query(tables));
    requireEqual(
        "final rows",
        "PostgreSQL",
        CrossContents.rows(expected, tables),
        "MassifDB",
        CrossContents.rows(actual, tables));
    return tables;
  }

  private void requireOfBoth(String sql) throws CrossDifference {
    print(sql);
    require(expected, sql);
    require(actual, sql);
  }

  private void print(String sql) {
    script.append(sql).append(CrossDraft.NEXT);
  }
}
