package io.massifdb.importer;

import io.massifdb.shell.input.SqlLexer;
import io.massifdb.shell.input.SqlToken;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The source's schema, as the statements that `pg_dump` writes.
///
/// @param first run before the rows are copied
/// @param atCutOver would disturb the subscription: triggers that fire for replicated changes too,
///   whose effects arrive by themselves, and constraints that older rows need not meet
record SchemaDump(List<String> first, List<String> atCutOver) {
  /// These match the tokens of a statement, each followed by a zero character.
  private static final Pattern SESSION_SETTING =
      tokens("SET (?!SESSION AUTHORIZATION ).*|SELECT pg_catalog \\. set_config .*");

  private static final Pattern FIRES_ON_REPLICAS =
      tokens("ALTER TABLE .* ENABLE (ALWAYS|REPLICA) TRIGGER [^ ]+ ");
  private static final Pattern UNVALIDATED_CHECK =
      tokens("ALTER (?:TABLE|DOMAIN) .*? ADD CONSTRAINT ([^ ]+) (?:CHECK|NOT NULL) .* NOT VALID ");
  private static final Pattern CONSTRAINT_COMMENT = tokens("COMMENT ON CONSTRAINT ([^ ]+) .*");

  private static Pattern tokens(String regex) {
    return Pattern.compile(regex.replace(' ', '\0'), Pattern.DOTALL);
  }

  static SchemaDump of(Server source, String program) throws ImportException {
    return divide(DumpCorrections.apply(statements(PgDump.script(source, program)), source));
  }

  private static SchemaDump divide(List<String> statements) {
    List<String> first = new ArrayList<>();
    List<String> atCutOver = new ArrayList<>();
    Set<String> lateConstraints = new HashSet<>();
    boolean asGrantor = false;
    for (String statement : statements) {
      String words =
          SqlToken.all(statement).stream()
              .map(it -> it.text() + '\0')
              .collect(Collectors.joining());
      Matcher check = UNVALIDATED_CHECK.matcher(words);
      Matcher comment = CONSTRAINT_COMMENT.matcher(words);
      if (asGrantor) {
        // The grants of another role stay one unit with the statements that assume and leave it.
        first.add(first.removeLast() + "; " + statement);
        asGrantor = !statement.equals("RESET SESSION AUTHORIZATION");
      } else if (check.matches()) {
        lateConstraints.add(check.group(1));
        atCutOver.add(statement);
      } else if (FIRES_ON_REPLICAS.matcher(words).matches()
          || (comment.matches() && lateConstraints.contains(comment.group(1)))) {
        atCutOver.add(statement);
      } else if (!SESSION_SETTING.matcher(words).matches()) {
        first.add(statement);
        asGrantor = statement.startsWith("SET SESSION AUTHORIZATION");
      }
    }
    return new SchemaDump(first, atCutOver);
  }

  /// Leaves out the comments and the commands for psql that stand between statements.
  private static List<String> statements(String script) {
    List<String> statements = new ArrayList<>();
    SqlLexer lexer = new SqlLexer();
    StringBuilder open = new StringBuilder();
    for (String line : script.split("\n", -1)) {
      if (open.isEmpty() && (line.startsWith("--") || line.startsWith("\\"))) {
        continue;
      }
      int from = 0;
      for (int at = lexer.advance(line, 0); at < line.length(); at = lexer.advance(line, at + 1)) {
        if (lexer.stop() == SqlLexer.Stop.SEMICOLON) {
          statements.add(open.append(line, from, at).toString().strip());
          open.setLength(0);
          from = at + 1;
        }
      }
      if (!open.isEmpty() || from < line.length()) {
        open.append(line, from, line.length()).append('\n');
      }
    }
    return statements;
  }
}
