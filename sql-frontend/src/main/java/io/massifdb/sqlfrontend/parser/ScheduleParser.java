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
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TextArgument;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/// The statements about schedules of backups, in CockroachDB's syntax.
final class ScheduleParser {
  private final StatementParser statements;
  private final QueryParser in;
  private final BackupParser backups;

  ScheduleParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
    this.backups = new BackupParser(statements);
  }

  /// Whether the statement that begins here is one of these.
  static boolean applies(QueryParser in) {
    if (in.word(2, "schedules")) {
      return in.word(1, "show") && in.peek(3).kind != DOT;
    }
    return in.word(2, "schedule")
        && (in.word(1, "create")
            || in.word(1, "drop")
            || in.word(1, "pause")
            || in.word(1, "resume"));
  }

  Statement statement() throws ParseException {
    String verb = in.next().value.toUpperCase(Locale.ROOT);
    in.next();
    return switch (verb) {
      case "SHOW" -> new JobStatement.ShowSchedules();
      case "CREATE" -> create();
      default -> {
        boolean ifExists = verb.equals("DROP") && in.accept("if", "exists");
        TextArgument which = in.at(ICONST) ? TextArgument.of(in.next().value) : name();
        yield new JobStatement.ControlSchedule(
            JobStatement.ControlSchedule.Verb.valueOf(verb), which, ifExists);
      }
    };
  }

  private Statement create() throws ParseException {
    boolean ifNotExists = in.accept("if", "not");
    if (ifNotExists) {
      in.expect("exists");
    }
    TextArgument name = name();
    in.expect("for");
    in.expect("backup");
    BackupTargets targets = backups.targets();
    in.expect("into");
    var backup =
        new JobStatement.Backup(targets, false, backups.argument(), null, backups.options());
    in.expect("recurring");
    TextArgument recurring = backups.argument();
    boolean saysFull = in.accept("full", "backup");
    boolean always = saysFull && in.accept("always");
    TextArgument full = saysFull && !always ? backups.argument() : null;
    return new JobStatement.CreateSchedule(
        name, ifNotExists, backup, recurring, full, always, options());
  }

  private TextArgument name() throws ParseException {
    return in.at(SCONST) || in.at(PARAM)
        ? backups.argument()
        : TextArgument.of(in.SimpleIdentifier().getSimple());
  }

  private Map<String, TextArgument> options() throws ParseException {
    Map<String, TextArgument> options = new LinkedHashMap<>();
    if (!in.accept("with")) {
      return options;
    }
    in.expect("schedule");
    in.expect("options");
    boolean listed = in.accept(LPAREN);
    do {
      String name = statements.word();
      if (options.put(name, in.accept(EQ) ? backups.argument() : TextArgument.of("")) != null) {
        throw StatementParser.conflictingOptions();
      }
    } while (in.accept(COMMA));
    if (listed) {
      in.expect(RPAREN);
    }
    return options;
  }
}
