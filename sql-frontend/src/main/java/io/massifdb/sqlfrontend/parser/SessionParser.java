package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.DOT;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.sqlfrontend.tree.Utility.TransactionModes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Transactions, and SET, RESET, SHOW, DISCARD.
final class SessionParser {
  private final StatementParser statements;
  private final QueryParser in;

  SessionParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement transaction(String verb) throws ParseException {
    in.next();
    return switch (verb) {
      case "begin" -> {
        work();
        yield new Utility.Begin(modes(), false);
      }
      case "start" -> {
        in.expect("transaction");
        yield new Utility.Begin(modes(), true);
      }
      case "commit", "end" -> {
        if (verb.equals("commit") && in.accept("prepared")) {
          yield new Utility.FinishPrepared(statements.string(), true);
        }
        work();
        yield new Utility.Commit(chain());
      }
      case "savepoint" -> new Utility.Savepoint(statements.word());
      case "release" -> {
        savepointWord();
        yield new Utility.Release(statements.word());
      }
      default ->
          verb.equals("rollback") && in.accept("prepared")
              ? new Utility.FinishPrepared(statements.string(), false)
              : rollback();
    };
  }

  private Statement rollback() throws ParseException {

    work();
    if (in.accept(TO)) {
      savepointWord();
      return new Utility.RollbackTo(statements.word());
    }
    return new Utility.Rollback(chain());
  }

  /// A savepoint may be called `savepoint`.
  private void savepointWord() {
    if (in.peek(2).kind != EOF) {
      in.accept("savepoint");
    }
  }

  private void work() {
    if (!in.accept("work")) {
      in.accept("transaction");
    }
  }

  private boolean chain() {
    if (!in.accept(AND)) {
      return false;
    }
    boolean no = in.accept("no");
    in.expect("chain");
    return !no;
  }

  /// Transaction modes, separated by commas or blanks.
  private TransactionModes modes() {
    String isolation = null;
    Boolean readOnly = null;
    Boolean deferrable = null;
    while (!in.at(EOF)) {
      if (in.accept("isolation")) {
        in.expect("level");
        isolation = isolation();
      } else if (in.accept("read")) {
        readOnly = in.accept(ONLY);
        if (!readOnly) {
          in.expect("write");
        }
      } else if (in.accept(DEFERRABLE)) {
        deferrable = true;
      } else if (in.accept(NOT)) {
        in.expect(DEFERRABLE);
        deferrable = false;
      } else {
        throw in.syntaxError(in.peek(1));
      }
      in.accept(COMMA);
    }
    return new TransactionModes(isolation, readOnly, deferrable);
  }

  private String isolation() {
    if (in.accept("serializable")) {
      return "serializable";
    }
    if (in.accept("repeatable", "read")) {
      return "repeatable read";
    }
    if (in.accept("read", "committed")) {
      return "read committed";
    }
    if (in.accept("read", "uncommitted")) {
      return "read uncommitted";
    }
    throw in.syntaxError(in.peek(1));
  }

  Statement session(String verb) throws ParseException {
    in.next();
    if (!verb.equals("discard") && ClusterSettingParser.follows(in)) {
      return new ClusterSettingParser(statements).statement(verb);
    }
    return switch (verb) {
      case "set" -> set();
      case "reset" -> {
        if (in.accept(ALL)) {
          yield new Utility.Reset(null);
        }
        yield new Utility.Reset(variable());
      }
      case "show" -> {
        ZoneParser zones = new ZoneParser(statements);
        if (zones.isShowAhead()) {
          yield zones.show();
        }
        if (BackupParser.isShown(in)) {
          yield new BackupParser(statements).show();
        }
        if (in.accept(ALL)) {
          yield new Utility.Show("all");
        }
        yield in.accept("ranges", "from") ? ranges() : new Utility.Show(variable());
      }
      default -> {
        SqlToken what = in.next();
        yield switch (what.value) {
          case "all", "plans", "sequences", "temp" -> new Utility.Discard(what.value);
          case "temporary" -> new Utility.Discard("temp");
          default -> throw in.syntaxError(what);
        };
      }
    };
  }

  /// SHOW RANGES FROM TABLE or INDEX is short for a query. The name is looked up when that runs.
  private Statement ranges() throws ParseException {
    if (!in.accept("index")) {
      in.expect("table");
    }
    String name =
        statements.name().names.stream().map(Quoting::identifier).collect(Collectors.joining("."));
    return SqlParser.parseOne(
            "SELECT * FROM pg_catalog.massif_ranges_of('%s'::pg_catalog.text::pg_catalog.regclass)"
                .formatted(name.replace("'", "''")))
        .statement();
  }

  /// Reads the SET or RESET of ALTER ROLE and ALTER DATABASE.
  Statement defaultSetting(
      Ddl.ObjectKind kind, @Nullable SqlIdentifier role, @Nullable SqlIdentifier database)
      throws ParseException {
    SqlToken verb = in.next();
    if (verb.is("reset")) {
      String name = in.accept(ALL) ? null : variable();
      return new Ddl.AlterSettings(kind, role, database, name, null);
    }
    if (!verb.is("set")) {
      throw in.syntaxError(verb);
    }
    SqlToken first = in.peek(1);
    Statement read = set();
    if (read instanceof Utility.SetVariable set && !set.local()) {
      return new Ddl.AlterSettings(kind, role, database, set.name(), set.values());
    }
    if (read instanceof Utility.SetTransaction) {
      throw in.unsupported("SET TRANSACTION as a stored setting", first);
    }
    throw in.syntaxError(first);
  }

  /// A setting's name; some are written in words.
  private String variable() throws ParseException {
    if (in.accept("time", "zone")) {
      return "timezone";
    }
    if (in.accept("transaction", "isolation")) {
      in.expect("level");
      return "transaction_isolation";
    }
    if (in.accept("session", "authorization")) {
      return "session_authorization";
    }
    return String.join(".", statements.name().names);
  }

  private Statement set() throws ParseException {
    if (acceptKeyWord("constraints")) {
      List<SqlIdentifier> names = in.accept(ALL) ? List.of() : statements.names();
      boolean deferred = in.accept("deferred");
      if (!deferred) {
        in.expect("immediate");
      }
      return new Utility.SetConstraints(names, deferred);
    }
    boolean local = acceptKeyWord("local");
    if (!local && !in.word(2, "authorization") && !in.word(2, "characteristics")) {
      acceptKeyWord("session");
    }
    if (acceptKeyWord("transaction")) {
      return transactionModes(false);
    }
    if (in.accept("session", "characteristics")) {
      if (local) {
        throw in.unsupported("SET LOCAL SESSION CHARACTERISTICS", in.peek(0));
      }
      in.expect(AS);
      in.expect("transaction");
      return transactionModes(true);
    }
    if (in.peek(2).kind == SCONST && in.word(1, "catalog")) {
      throw in.unsupported("changing the current database", in.peek(1));
    }
    if (in.peek(2).kind == SCONST && in.accept("schema")) {
      return new Utility.SetVariable("search_path", value(), local);
    }
    if (in.accept("xml", "option")) {
      if (!in.word(1, "document") && !in.word(1, "content")) {
        throw in.syntaxError(in.peek(1));
      }
      return new Utility.SetVariable("xmloption", value(), local);
    }
    if (in.accept("time", "zone")) {
      return timeZone(local);
    }
    if (acceptKeyWord("names")) {
      return new Utility.SetVariable("client_encoding", in.at(EOF) ? null : value(), local);
    }
    if (in.accept("session", "authorization")) {
      return new Utility.SetVariable("session_authorization", value(), local);
    }
    if (acceptKeyWord("role")) {
      return new Utility.SetVariable("role", value(), local);
    }
    String name = variable();
    if (in.accept("from", "current")) {
      return new Utility.SetVariable(name, List.of(), local);
    }
    if (!in.accept(TO)) {
      in.expect(EQ);
    }
    return new Utility.SetVariable(name, values(), local);
  }

  /// Reads a word behind SET, unless it is the name of a parameter or a part of one.
  private boolean acceptKeyWord(String word) {
    int behind = in.peek(2).kind;
    return behind != TO && behind != EQ && behind != DOT && behind != FROM && in.accept(word);
  }

  private Statement transactionModes(boolean session) {
    if (!session && in.accept("snapshot")) {
      if (statements.readsThePast) {
        throw in.unsupported("SET TRANSACTION SNAPSHOT with AS OF SYSTEM TIME", in.peek(0));
      }
      return new Utility.SetTransaction(
          false, new TransactionModes(null, null, null), statements.string());
    }
    if (in.at(EOF) && !statements.readsThePast) {
      throw in.syntaxError(in.peek(1));
    }
    return new Utility.SetTransaction(session, modes(), null);
  }

  private Statement timeZone(boolean local) throws ParseException {
    if (in.accept("local")) {
      return new Utility.SetVariable("timezone", null, local);
    }
    if (in.accept("interval")) {
      return new Utility.SetVariable("timezone", List.of(zoneInterval()), local);
    }
    in.accept(PLUS);
    return new Utility.SetVariable("timezone", value(), local);
  }

  /// The setting's text for an interval literal, with the fields of the literal applied.
  private String zoneInterval() throws ParseException {
    SqlType precise = TypeNames.intervalFields(in, SqlType.INTERVAL);
    String text = statements.string();
    SqlType type = TypeNames.intervalFields(in, precise);
    Object interval = TextParser.parse(text, type, EvaluationContext.NONE);
    return "INTERVAL '" + TextFormat.format(interval, type, EvaluationContext.NONE) + "'";
  }

  private @Nullable List<String> value() {
    return in.accept(DEFAULT_) ? null : List.of(settingValue());
  }

  private @Nullable List<String> values() {
    if (in.accept(DEFAULT_)) {
      return null;
    }
    List<String> values = new ArrayList<>();
    do {
      values.add(settingValue());
    } while (in.accept(COMMA));
    return values;
  }

  private String settingValue() {
    SqlToken word = in.peek(1);
    in.checkWord(word, !KeyWords.isReserved(word) || in.at(TRUE) || in.at(FALSE) || in.at(ON));
    return statements.optionValue();
  }
}
