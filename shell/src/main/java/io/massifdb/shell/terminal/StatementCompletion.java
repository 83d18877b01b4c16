package io.massifdb.shell.terminal;

import io.massifdb.shell.input.SqlToken;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Completes a statement from the words before the cursor and the tables that it names.
final class StatementCompletion {
  private static final String READABLE = "rpvm";
  private static final String OBJECTS =
      "TABLE|INDEX|VIEW|MATERIALIZED VIEW|SEQUENCE|SCHEMA|DATABASE|ROLE|USER";
  private static final String STATEMENTS =
      "ALTER|ANALYZE|BEGIN|COMMENT ON|COMMIT|COPY|CREATE|DELETE FROM|DROP|EXPLAIN|GRANT|INSERT"
          + " INTO|MERGE INTO|RESET|REVOKE"
          + "|ROLLBACK|SAVEPOINT|SELECT|SET|SHOW|TABLE|TRUNCATE|UPDATE|VALUES|WITH";
  private static final String TYPES =
      "BIGINT|BIGSERIAL|BOOLEAN|BYTEA|CHAR|DATE|DOUBLE"
          + " PRECISION|INTEGER|INTERVAL|JSON|JSONB|NUMERIC|REAL|SERIAL|SMALLINT"
          + "|TEXT|TIME|TIMESTAMP|TIMESTAMPTZ|UUID|VARCHAR";
  private static final String NAME = "\\S+( \\. \\S+)?";
  private static final String IF_EXISTS = "( IF EXISTS)?";
  private static final Set<String> BEFORE_TABLE =
      Set.of("FROM", "JOIN", "UPDATE", "INTO", "TABLE", "ON", "COPY", "USING", "REFERENCES", ",");
  private static final Set<String> CLAUSES =
      Set.of("SELECT", "FROM", "WHERE", "BY", "SET", "HAVING", "RETURNING", "VALUES", "(");

  /// The words before the cursor, and the keywords that follow them. The first match counts.
  private static final List<Map.Entry<String, String>> KEYWORDS =
      List.of(
          Map.entry("|EXPLAIN( ANALYZE)?", STATEMENTS),
          Map.entry("CREATE", OBJECTS + "|UNIQUE INDEX|TEMPORARY TABLE|OR REPLACE VIEW"),
          Map.entry("DROP|ALTER|COMMENT ON", OBJECTS),
          Map.entry("INSERT|MERGE", "INTO"),
          Map.entry("DELETE", "FROM"),
          Map.entry(".* (GROUP|ORDER|PARTITION)", "BY"),
          Map.entry(".* (PRIMARY|FOREIGN)", "KEY"),
          Map.entry(".* ISOLATION LEVEL", "SERIALIZABLE|REPEATABLE READ|READ COMMITTED"),
          Map.entry("BEGIN|SET TRANSACTION", "ISOLATION LEVEL|READ ONLY|READ WRITE"),
          Map.entry("UPDATE " + NAME, "SET"),
          Map.entry("INSERT INTO " + NAME + "( \\( [^)]* \\))?", "VALUES|SELECT|DEFAULT VALUES"),
          Map.entry("ALTER TABLE " + NAME, "ADD|ALTER COLUMN|DROP|RENAME|OWNER TO|SET SCHEMA"),
          Map.entry(
              ".* : :|CREATE .*TABLE .* [(,] \\S+|ALTER TABLE .* (ADD COLUMN \\S+|TYPE)", TYPES));

  private final SchemaNames.Names names;
  private final String word;

  /// The tokens of the statement before the word and its qualifier.
  private final List<SqlToken> before;

  private final List<SqlToken> statement = new ArrayList<>();
  private final @Nullable String qualifier;

  StatementCompletion(SchemaNames.Names names, String textBefore, String word, String textAfter) {
    this.names = names;
    this.word = word;
    List<SqlToken> tokens =
        SqlToken.all(textBefore).reversed().stream()
            .takeWhile(token -> !token.is(";"))
            .toList()
            .reversed();
    boolean qualified = tokens.size() > 1 && tokens.getLast().is(".");
    this.qualifier = qualified ? tokens.get(tokens.size() - 2).value() : null;
    this.before = qualified ? tokens.subList(0, tokens.size() - 2) : tokens;
    statement.addAll(before);
    SqlToken.all(textAfter).stream().takeWhile(token -> !token.is(";")).forEach(statement::add);
  }

  List<String> choices() {
    String words = before.stream().map(SqlToken::upper).collect(Collectors.joining(" "));
    List<String> objects = objects(words);
    if (objects != null) {
      return objects;
    }
    if (qualifier != null) {
      return columns(qualifier);
    }
    for (Map.Entry<String, String> rule : KEYWORDS) {
      if (words.matches("(?s)" + rule.getKey())) {
        return keywords(List.of(rule.getValue().split("\\|")));
      }
    }
    List<String> choices = new ArrayList<>();
    SqlToken last = before.getLast();
    boolean afterValue =
        last.is(")")
            || last.text().endsWith("'")
            || (last.isName() && !Keywords.contains(last.text()))
            || words.matches("(?s).*(SELECT|,|\\.) \\*");
    if (!afterValue) {
      choices.addAll(columns(null));
    }
    // A column that fits is what is meant; the hundreds of keywords and functions would bury it.
    if (choices.stream()
            .noneMatch(
                column -> column.toLowerCase(Locale.ROOT).startsWith(word.toLowerCase(Locale.ROOT)))
        && !word.isEmpty()) {
      choices.addAll(keywords(Keywords.ALL));
      if (!afterValue) {
        choices.addAll(names.of(SchemaNames.Kind.FUNCTION));
      }
    }
    return choices;
  }

  /// Null where the name of an object is not what comes next.
  private @Nullable List<String> objects(String words) {
    if (words.matches("SET( SESSION| LOCAL)?|SHOW|RESET")) {
      return names.of(SchemaNames.Kind.SETTING);
    }
    if (words.matches(
        "(?s)(DROP|ALTER|SET) (ROLE|USER)"
            + IF_EXISTS
            + "|GRANT .* TO|REVOKE .* FROM|.* OWNER TO")) {
      return quoted(names.of(SchemaNames.Kind.ROLE));
    }
    if (words.matches("(?s)(DROP|ALTER|.* ON|.* IN|.* SET) SCHEMA" + IF_EXISTS)) {
      return quoted(names.of(SchemaNames.Kind.SCHEMA));
    }
    if (words.matches("(?s)(DROP|ALTER|.* ON) DATABASE" + IF_EXISTS)) {
      return quoted(names.of(SchemaNames.Kind.DATABASE));
    }
    Matcher object =
        Pattern.compile(
                "(?s)(?:DROP|ALTER|.* ON) (TABLE|INDEX|VIEW|MATERIALIZED VIEW|SEQUENCE)"
                    + IF_EXISTS)
            .matcher(words);
    if (object.matches()) {
      return relations(
          Map.of("TABLE", "rp", "INDEX", "i", "VIEW", "v", "SEQUENCE", "S")
              .getOrDefault(object.group(1), "m"));
    }
    String clause =
        before.reversed().stream()
            .map(SqlToken::upper)
            .filter(CLAUSES::contains)
            .findFirst()
            .orElse("");
    boolean table =
        words.matches(
                "(?s).* (FROM|JOIN|INTO|REFERENCES)|UPDATE|TABLE|COPY|ANALYZE|(TRUNCATE|LOCK)("
                    + " TABLE)?|(CREATE .*INDEX|GRANT|REVOKE).* ON")
            || (words.endsWith(",") && clause.equals("FROM"));
    return table ? relations(READABLE) : null;
  }

  /// The relations of these kinds in the schema before the word; else the visible ones, and
  /// schemas.
  List<String> relations(String kinds) {
    List<String> found = new ArrayList<>();
    for (SchemaNames.Relation relation : names.relations()) {
      boolean offered =
          qualifier == null
              ? relation.visible()
                  && (!relation.schema().equals("pg_catalog") || word.startsWith("pg_"))
              : relation.schema().equals(qualifier);
      if (offered && kinds.contains(relation.kind())) {
        found.add(quoted(relation.name()));
      }
    }
    if (qualifier == null
        && !word.isEmpty()
        && found.stream().noneMatch(name -> name.startsWith(word))) {
      names.of(SchemaNames.Kind.SCHEMA).forEach(schema -> found.add(quoted(schema) + "."));
    }
    return found;
  }

  /// The columns of the tables that the statement names, or of the one with this name or alias.
  private List<String> columns(@Nullable String only) {
    List<String> columns = new ArrayList<>();
    for (int i = 1; i < statement.size(); i++) {
      if (!BEFORE_TABLE.contains(statement.get(i - 1).upper())) {
        continue;
      }
      boolean hasSchema = valueAt(i + 1).equals(".");
      int at = hasSchema ? i + 2 : i;
      String alias = valueAt(valueAt(at + 1).equals("as") ? at + 2 : at + 1);
      for (SchemaNames.Relation relation : names.relations()) {
        boolean named =
            relation.name().equals(valueAt(at))
                && (hasSchema ? relation.schema().equals(valueAt(i)) : relation.visible());
        if (named && (only == null || only.equals(alias) || only.equals(relation.name()))) {
          columns.addAll(quoted(relation.columns()));
        }
      }
    }
    return columns;
  }

  private String valueAt(int index) {
    return index < statement.size() ? statement.get(index).value() : "";
  }

  /// In the case of what was typed.
  private List<String> keywords(Collection<String> keywords) {
    boolean upper = word.equals(word.toUpperCase(Locale.ROOT));
    return keywords.stream()
        .map(keyword -> upper ? keyword : keyword.toLowerCase(Locale.ROOT))
        .toList();
  }

  private static List<String> quoted(List<String> all) {
    return all.stream().map(StatementCompletion::quoted).toList();
  }

  private static String quoted(String name) {
    boolean plain =
        name.matches("[\\p{Ll}_][\\p{Ll}0-9_$]*")
            && !name.matches(
                "all|check|column|default|desc|end|from|group|limit|order|select|table|to|user|where");
    return plain ? name : '"' + name.replace("\"", "\"\"") + '"';
  }
}
