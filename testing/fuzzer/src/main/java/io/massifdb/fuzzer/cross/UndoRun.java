package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.compare.CrossDifference.require;
import static io.massifdb.fuzzer.cross.CrossDraft.NEXT;
import static io.massifdb.fuzzer.cross.CrossServers.DATABASE;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.compare.CrossContents;
import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Server;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Plays one case in a new database: a schema, and then mistakes that RESTORE must undo.
final class UndoRun {
  private static final int MISTAKES = 4;

  /// A refusal that loses nothing, and says what else to name.
  private static final Pattern NEEDS =
      Pattern.compile("needs [a-z ]+ \"([\\w.]+)\", which is not restored");

  private static final List<String> LABEL_CONDITIONS =
      List.of("l = 'open'", "l <> 'closed'", "l = ANY ('{open}')", "l::text = 'open'");

  private final CrossServers.Site site;
  private final Server server;
  private final String pgDump;
  private final Path backups;
  private final Choices choices;
  private final Consumer<String> count;
  private final StringBuilder script = new StringBuilder();

  /// @param backups an empty directory that the server reaches
  UndoRun(
      CrossServers.Site site,
      String pgDump,
      Path backups,
      Choices choices,
      Consumer<String> count) {
    this.site = site;
    this.server = site.connect(DATABASE);
    this.pgDump = pgDump;
    this.backups = backups;
    this.choices = choices;
    this.count = count;
  }

  /// What has run, for psql in an empty database `fuzz_case`.
  String script() {
    return script.toString();
  }

  /// @param grouped whether the partitioned tables are in tenant groups, as far as they fit
  /// @param unnamed gets each difference between two dumps; the case goes on after it
  void play(List<Tree> steps, boolean grouped, Consumer<CrossDifference> unnamed)
      throws CrossDifference {
    try (server) {
      require(site.admin(), "CREATE DATABASE " + DATABASE);
      if (grouped) {
        run("SET default_tenant_group = 'first'");
      }
      run("CREATE ROLE " + String.join("; CREATE ROLE ", CrossDraft.ROLES));
      run("GRANT CREATE ON SCHEMA public TO PUBLIC");
      for (Tree step : steps) {
        attempt(step.text());
      }
      run("DISCARD TEMP");
      UndoState state = dump();
      for (int round = 0; round < MISTAKES; round++) {
        // Only the first mistake sets a sequence back, which needs a whole table.
        List<String> victims = tablesMatching(round == 0 ? "^t\\d$" : "^(t\\d|config)");
        if (!victims.isEmpty()) {
          List<String> warnings = undoMistake(choices.of(victims), round == 0);
          UndoState restored = dump();
          try {
            state.requireNamed(restored, warnings);
          } catch (CrossDifference difference) {
            unnamed.accept(difference);
          }
          state = restored;
        }
      }
      CrossContents.check(server, CrossContents.tables(server), "CHECK TABLE");
      readRelabelledPast();
    }
  }

  /// The generator does not know which of its steps are valid. The script has only those that are.
  private void attempt(String step) throws CrossDifference {
    for (String sql : step.split(NEXT, -1)) {
      if (server.runUntyped(sql) instanceof Outcome.Failure) {
        break;
      }
      script.append(sql).append(NEXT);
    }
    if (step.startsWith("SET ROLE")) {
      run("RESET ROLE");
    }
  }

  private List<String> tablesMatching(String pattern) throws CrossDifference {
    return require(
        server,
        "SELECT relname FROM pg_class WHERE relkind IN ('r', 'p') AND relname ~ '"
            + pattern
            + "' AND relnamespace = 'public'::regnamespace ORDER BY 1");
  }

  private UndoState dump() throws CrossDifference {
    return UndoState.of(pgDump, site, server);
  }

  /// @param fresh whether the rows still have the last values of their sequences
  private List<String> undoMistake(String table, boolean fresh) throws CrossDifference {
    String root =
        require(server, "SELECT coalesce(pg_partition_root('%1$s'), '%1$s')".formatted(table))
            .getFirst();
    boolean partition = !root.equals(table);
    boolean drops = choices.percent(65);
    boolean fromBackup = drops && !partition && choices.percent(25);
    String moment = moment();
    if (fromBackup) {
      run("BACKUP DATABASE " + DATABASE + " INTO '" + backups + "'");
    }
    run(
        drops
            ? "DROP TABLE " + table + " CASCADE"
            : "TRUNCATE " + table + choices.any("", " RESTART IDENTITY") + " CASCADE");
    if (fresh && choices.percent(50)) {
      run("ALTER SEQUENCE IF EXISTS " + UndoDependents.sequenceOf(table) + " RESTART");
    }
    boolean gains = partition && drops && choices.percent(50);
    boolean check = choices.percent(60);
    if (gains) {
      run(
          check
              ? "ALTER TABLE " + root + " ADD CONSTRAINT gained CHECK (id > -999)"
              : "CREATE INDEX gained ON " + root + " (k, id)");
    }
    List<String> warnings =
        restore(
            table,
            fromBackup ? "FROM LATEST IN '" + backups + "'" : CrossPast.clause("moment").strip(),
            moment);
    if (gains) {
      run(check ? "ALTER TABLE " + root + " DROP CONSTRAINT gained" : "DROP INDEX gained");
    }
    count.accept(
        "%s of a %s undone%s"
            .formatted(
                drops ? "DROP" : "TRUNCATE",
                partition ? "partition" : "table",
                fromBackup ? " from a backup" : ""));
    return warnings;
  }

  private String moment() throws CrossDifference {
    script.append("SELECT massif_cluster_time() AS moment \\gset\n");
    return "'" + require(server, "SELECT massif_cluster_time()::text").getFirst() + "'";
  }

  private List<String> restore(String tables, String source, String moment) throws CrossDifference {
    String sql = "RESTORE TABLE " + tables + " " + source;
    script.append(sql).append(NEXT);
    List<String> warnings = new ArrayList<>();
    try (Connection connection =
            DriverManager.getConnection(site.url(DATABASE), Server.properties());
        Statement statement = connection.createStatement()) {
      statement.execute(sql.replace(":'moment'", moment));
      for (SQLWarning it = statement.getWarnings(); it != null; it = it.getNextWarning()) {
        warnings.add(String.valueOf(it.getMessage()));
        script.append("-- WARNING: ").append(it.getMessage()).append('\n');
        count.accept("warnings");
      }
      return warnings;
    } catch (SQLException e) {
      Matcher needs = NEEDS.matcher(String.valueOf(e.getMessage()));
      if (needs.find() && !tables.contains(needs.group(1) + " ,")) {
        count.accept("refusals that named a missing object");
        return restore(needs.group(1) + " , " + tables, source, moment);
      }
      throw new CrossDifference(
          "RESTORE fails with " + e.getSQLState(), sql + "\n" + e.getMessage());
    }
  }

  /// Two labels exchange their names. No row changes, so the past must show what the present does.
  private void readRelabelledPast() throws CrossDifference {
    run("CREATE TYPE level AS ENUM ('open', 'closed')");
    run(
        "CREATE TABLE graded AS SELECT n::text, l FROM unnest(enum_range(NULL::level)) WITH"
            + " ORDINALITY u (l, n)");
    run("ALTER TABLE graded ENABLE ROW LEVEL SECURITY; GRANT SELECT ON graded TO PUBLIC");
    run("CREATE POLICY p ON graded USING (" + choices.of(LABEL_CONDITIONS) + ")");
    String moment = moment();
    for (String change : List.of("'open' TO 'x'", "'closed' TO 'open'", "'x' TO 'closed'")) {
      run("ALTER TYPE level RENAME VALUE " + change);
    }
    run("CREATE ROLE %s IN ROLE pg_read_history; SET ROLE %1$s".formatted(UndoCampaign.READER));
    String query = "SELECT n FROM graded";
    String past = query + CrossPast.clause("moment");
    script.append(query).append(NEXT).append(past).append(NEXT);
    past = past.replace(":'moment'", moment);
    if (!(server.run(past) instanceof Outcome.Failure(String state, var _)
        && state.equals("42501"))) {
      CrossDifference.requireEqual(
          "policy over the past",
          "the present",
          require(server, query),
          "the past",
          require(server, past));
    }
  }

  private void run(String sql) throws CrossDifference {
    script.append(sql).append(NEXT);
    require(server, sql);
  }
}
