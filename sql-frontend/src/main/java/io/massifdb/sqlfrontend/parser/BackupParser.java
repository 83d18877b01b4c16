package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.COMMA;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.DOT;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EQ;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.ICONST;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.PARAM;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.SCONST;

import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.BackupTargets;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TextArgument;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// BACKUP, RESTORE, SHOW BACKUP and the statements that control jobs, in CockroachDB's syntax.
final class BackupParser {
  private final StatementParser statements;
  private final QueryParser in;

  BackupParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  JobStatement.Backup backup() throws ParseException {
    in.expect("backup");
    BackupTargets targets = targets();
    in.expect("into");
    boolean incremental = in.accept("latest", "in");
    return new JobStatement.Backup(targets, incremental, argument(), asOf(), options());
  }

  Statement restore() throws ParseException {
    in.expect("restore");
    BackupTargets targets = targets();
    if (targets.kind() != BackupTargets.Kind.CLUSTER && in.word(1, "as") && in.word(2, "of")) {
      return new JobStatement.Restore(targets, null, null, asOf(), options());
    }
    in.expect("from");
    return new JobStatement.Restore(targets, chain(), argument(), asOf(), options());
  }

  /// Whether [#show] applies; SHOW has been read.
  static boolean isShown(QueryParser in) {
    return (in.word(1, "backups") || in.word(1, "backup")) && in.peek(2).kind != DOT;
  }

  Statement show() throws ParseException {
    if (in.accept("backups")) {
      in.expect("in");
      return new JobStatement.ShowBackups(argument());
    }
    in.expect("backup");
    in.accept("from");
    return new JobStatement.ShowBackup(chain(), argument(), options());
  }

  /// PAUSE, RESUME or CANCEL JOB.
  Statement controlJob() {
    String verb = in.next().value.toUpperCase(Locale.ROOT);
    in.expect("job");
    return new JobStatement.ControlJob(
        JobStatement.ControlJob.Action.valueOf(verb), numberOrArgument());
  }

  BackupTargets targets() throws ParseException {
    List<SqlIdentifier> names = new ArrayList<>();
    boolean databases = in.accept("database");
    if (!databases && !in.accept("table")) {
      return new BackupTargets(BackupTargets.Kind.CLUSTER, List.of());
    }
    do {
      names.add(databases ? in.SimpleIdentifier() : in.CompoundIdentifier());
    } while (in.accept(COMMA));
    return new BackupTargets(
        databases ? BackupTargets.Kind.DATABASES : BackupTargets.Kind.TABLES, List.copyOf(names));
  }

  /// `LATEST IN` or `'name' IN`.
  private @Nullable TextArgument chain() {
    TextArgument chain = in.accept("latest") ? null : argument();
    in.expect("in");
    return chain;
  }

  TextArgument argument() {
    if (in.at(PARAM) && in.parameter(in.next()) instanceof Expr.Parameter parameter) {
      return new TextArgument(null, parameter.index());
    }
    return TextArgument.of(in.expect(SCONST).value);
  }

  private TextArgument numberOrArgument() {
    return in.at(ICONST) ? TextArgument.of(in.next().value) : argument();
  }

  /// The clause belongs to the job and not to a transaction, so it is still among the tokens.
  @Nullable TextArgument asOf() {
    if (!in.accept("as", "of")) {
      return null;
    }
    in.expect("system");
    in.expect("time");
    var _ = in.accept("interval") || in.accept("timestamp") || in.accept("timestamptz");
    return numberOrArgument();
  }

  /// `WITH a = 'x', b`, also as `WITH OPTIONS (...)`. An option without a value is true.
  Map<String, TextArgument> options() throws ParseException {
    Map<String, TextArgument> options = new LinkedHashMap<>();
    if (!in.accept("with")) {
      return options;
    }
    in.accept("options");
    boolean listed = in.accept(LPAREN);
    do {
      String name = statements.word();
      if (options.put(name, in.accept(EQ) ? optionValue() : TextArgument.PRESENT) != null) {
        throw StatementParser.conflictingOptions();
      }
    } while (in.accept(COMMA));
    if (listed) {
      in.expect(RPAREN);
    }
    return options;
  }

  private TextArgument optionValue() {
    boolean truth = in.word(1, "true") || in.word(1, "false");
    return truth ? TextArgument.of(in.next().value) : numberOrArgument();
  }
}
