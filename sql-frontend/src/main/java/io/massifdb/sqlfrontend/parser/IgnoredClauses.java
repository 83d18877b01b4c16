package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.ON;

import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Reads the clauses that have no effect, and collects the notices of one statement.
final class IgnoredClauses {
  private static final Set<String> STORED_COMMENTS =
      Set.of(
          "policy",
          "extension",
          "text search configuration",
          "text search dictionary",
          "table",
          "view",
          "materialized view",
          "column",
          "index",
          "trigger",
          "constraint");

  private final StatementParser statements;
  private final QueryParser in;
  private final Set<IgnoredNotice> notices = new LinkedHashSet<>();

  IgnoredClauses(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  void add(IgnoredNotice notice) {
    notices.add(notice);
  }

  /// The notices for the clauses that were read and for the options that the statement holds.
  List<IgnoredNotice> finish(Statement statement) {
    switch (statement) {
      case Utility.SetVariable set -> setting(set.name(), set.values());
      case Ddl.AlterSettings alter -> setting(alter.name(), alter.values());
      case Ddl.CreateDatabase create -> judge(create.options(), IgnoredOptions::databaseOption);
      case Utility.Explain explain -> judge(explain.options(), IgnoredOptions::explainOption);
      case Ddl.CreateIndex create ->
          judge(
              create.options(),
              (name, value) ->
                  name.equals("bucket_count") && create.method().equalsIgnoreCase("hash")
                      ? Optional.empty()
                      : IgnoredOptions.storageParameter(name, value));
      case Ddl.Comment comment
          when comment.text() != null && !STORED_COMMENTS.contains(comment.objectKind()) ->
          add(Ignored.COMMENT.of("comment on " + comment.objectKind(), comment.name().toString()));
      default -> {}
    }
    return List.copyOf(notices);
  }

  private void setting(@Nullable String name, @Nullable List<String> values) {
    if (name != null && values != null) {
      IgnoredOptions.setting(name, values.getFirst()).ifPresent(this::add);
    }
  }

  private void judge(
      Map<String, String> options, BiFunction<String, String, Optional<IgnoredNotice>> rule) {
    options.forEach((name, value) -> rule.apply(name, value).ifPresent(this::add));
  }

  /// Reads the option list after WITH, SET or RESET.
  Map<String, String> storageParameters() throws ParseException {
    Map<String, String> options = new DdlParser(statements).options();
    judge(options, IgnoredOptions::storageParameter);
    return options;
  }

  void tablespace() throws ParseException {
    IgnoredOptions.tablespace(statements.word()).ifPresent(this::add);
  }

  /// Reads the name after USING or ACCESS METHOD.
  void accessMethod() throws ParseException {
    IgnoredOptions.accessMethod(statements.word()).ifPresent(this::add);
  }

  /// An action of ALTER TABLE, whose first word has been read.
  void tableAction(SqlToken verb) throws ParseException {
    switch (verb.value) {
      case "set" -> set();
      case "reset" -> storageParameters();
      case "cluster" -> {
        in.expect(ON);
        statements.word();
        add(Ignored.CLUSTER.of("CLUSTER ON"));
      }

      default -> enableOrDisable(verb);
    }
  }

  private void set() throws ParseException {
    if (in.at(LPAREN)) {
      storageParameters();
    } else if (in.accept("tablespace")) {
      tablespace();
    } else if (in.accept("access", "method")) {
      accessMethod();
    } else if (in.accept("unlogged")) {
      add(Ignored.UNLOGGED.of("UNLOGGED"));
    } else if (!in.accept("logged")
        && !in.accept("without", "oids")
        && !in.accept("without", "cluster")) {
      throw in.syntaxError(in.peek(1));
    }
  }

  private void enableOrDisable(SqlToken verb) throws ParseException {
    if (!in.accept("replica")) {
      in.accept("always");
    }
    in.expect("rule");
    statements.word();
    add(Ignored.RULE.of(in.textSince(verb)));
  }

  /// Reads the option after SET or RESET in ALTER COLUMN.
  void columnOption() throws ParseException {
    if (in.at(LPAREN)) {
      new DdlParser(statements)
          .options()
          .keySet()
          .forEach(name -> add(Ignored.STATISTICS_OPTION.of("column option", name)));
      return;
    }
    SqlToken option = in.next();
    switch (option.value) {
      case "statistics" -> add(Ignored.STATISTICS_OPTION.of("SET STATISTICS"));
      case "storage" -> add(Ignored.STORAGE_PARAMETER.of("SET STORAGE"));
      case "compression" -> add(Ignored.STORAGE_PARAMETER.of("SET COMPRESSION"));
      case "expression" -> throw in.unsupported("SET EXPRESSION", option);
      default -> throw in.syntaxError(option);
    }
    statements.optionValue();
  }
}
