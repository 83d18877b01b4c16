package io.massifdb.sqltests.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.sqlfrontend.parser.SqlParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Puts each key word of PostgreSQL, and each other word that our parsers know, wherever a name may
/// stand, and compares with each version of PostgreSQL.
///
/// `-Dmassif.corpus.accept=true` writes the list of the words that only MassifDB takes.
@Tag("slow")
@ParameterizedClass
@EnumSource(PostgresVersion.class)
final class KeyWordsTest {
  @RegisterExtension static final Servers AT_15 = new Servers(PostgresVersion.V15);
  @RegisterExtension static final Servers AT_18 = new Servers(PostgresVersion.V18);

  private static final Path FOLDER = Path.of("src/test/resources/key-words");
  private static final Path PARSERS =
      Path.of("../../sql-frontend/src/main/java/io/massifdb/sqlfrontend");
  private static final Pattern LITERAL = Pattern.compile("\"([a-z_]{2,})\"");

  private static final Pattern POSITION = Pattern.compile("position=\\d+");

  /// The queries that go to PostgreSQL in one write.
  private static final int QUERIES_AT_ONCE = 100;

  /// Without quotes, these mean something of their own as a function or a type.
  private static final Set<String> OWN_MEANING =
      Set.of("current_schema", "event_trigger", "serial", "bigserial", "smallserial");

  /// Without a schema, a call of these is SQL/JSON at either version.
  private static final Set<String> SQL_JSON =
      Set.of(
          "json",
          "json_array",
          "json_arrayagg",
          "json_exists",
          "json_query",
          "json_scalar",
          "json_serialize",
          "json_value");

  private final PostgresVersion version;
  private final Servers servers;

  KeyWordsTest(PostgresVersion version) {
    this.version = version;
    this.servers = version == PostgresVersion.V15 ? AT_15 : AT_18;
  }

  /// @param category a letter of `pg_get_keywords()`; U for a word that it does not list
  private record Word(String text, boolean isKeyWord, char category, boolean isBareLabel) {
    boolean isName(String kindOfPlace) {
      return switch (kindOfPlace) {
        case "column" -> category == 'U' || category == 'C';
        case "function" -> category == 'U' || category == 'T';
        case "role" -> category != 'R';
        case "bare" -> isBareLabel;
        default -> true;
      };
    }
  }

  @Test
  void aWordIsANameWhereverPostgresqlTakesIt() throws IOException {
    List<String> wrong = new ArrayList<>();
    Map<String, Set<String>> onlyHere = new TreeMap<>();
    try (ByteClient postgres = servers.postgres()) {
      postgres.values("SET log_min_messages = fatal");
      List<Word> words = words(postgres);
      for (String line : Files.readAllLines(FOLDER.resolve("places.txt"))) {
        if (line.isBlank() || line.startsWith("#")) {
          continue;
        }
        String[] place = line.split(": ", 2);
        Set<String> refused = refusedKeyWords(postgres, words, place[1]);
        for (Word word : words) {
          String sql = place[1].replace("@", word.text());
          boolean theirs = !refused.contains(word.text());
          Optional<String> ours = meaning(sql);
          if (theirs && ours.isEmpty()) {
            wrong.add("refused: " + sql);
          } else if (!theirs && ours.isPresent()) {
            onlyHere.computeIfAbsent(place[1], _ -> new TreeSet<>()).add(word.text());
          } else if (theirs
              && word.isName(place[0])
              && !OWN_MEANING.contains(word.text())
              && !(place[0].equals("function") && SQL_JSON.contains(word.text()))
              && !ours.equals(meaning(place[1].replace("@", '"' + word.text() + '"')))) {
            wrong.add("not read as a name: " + sql);
          }
        }
      }
    }
    assertThat(wrong).isEmpty();
    requireKnown(onlyHere);
  }

  private static Set<String> refusedKeyWords(ByteClient postgres, List<Word> words, String place)
      throws IOException {
    Set<String> refused = new HashSet<>();
    Stream<String> keyWords = words.stream().filter(Word::isKeyWord).map(Word::text);
    for (List<String> some : keyWords.gather(Gatherers.windowFixed(QUERIES_AT_ONCE)).toList()) {
      // PostgreSQL parses the whole string first, and then stops at the division.
      List<ByteClient.Answer> answers =
          postgres.queries(
              some.stream().map(word -> "SELECT 1 / 0; " + place.replace("@", word)).toList());
      for (int i = 0; i < some.size(); i++) {
        if (!answers.get(i).state().equals("22012")) {
          refused.add(some.get(i));
        }
      }
    }
    return refused;
  }

  @Test
  void aWordNamesAVariableWhereverPostgresqlTakesIt() throws IOException {
    List<String> wrong = new ArrayList<>();
    try (ByteClient postgres = servers.postgres();
        ByteClient massif = servers.massif()) {
      for (Word word : words(postgres)) {
        for (String body :
            List.of(
                "DECLARE @ int := 1; BEGIN @ := @ + 1; SELECT @ * 2 INTO @; ASSERT @ = 4; END",
                "DECLARE n int := 0; BEGIN <<@>> FOR @ IN 1..3 LOOP n := n + @; EXIT @ WHEN n > 2;"
                    + " END LOOP @; ASSERT n = 3; END")) {
          String sql = "DO $$ " + body.replace("@", word.text()) + " $$";
          if (postgres.query(sql).error().isEmpty() && !massif.query(sql).error().isEmpty()) {
            wrong.add(sql);
          }
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void aRoutineKeepsANameOfSqlJson() throws IOException {
    try (ByteClient massif = servers.massif()) {
      for (String word : SQL_JSON) {
        String script =
            """
            BEGIN;
            CREATE FUNCTION @(int, int = 0) RETURNS int IMMUTABLE RETURN 7;
            CREATE PROCEDURE @(bool) BEGIN ATOMIC END;
            CALL public.@(true);
            CREATE TABLE t (a int);
            CREATE INDEX ON t (public.@(a));
            CREATE VIEW v AS SELECT "@"(1) + public.@(1, 2) + f + r
              FROM public.@(1) f, ROWS FROM ("@"(1)) r
            """;
        assertThat(massif.query(script.replace("@", word)).error()).as(word).isEmpty();
        assertThat(massif.values("TABLE v")).as(word).containsExactly("28");
        massif.values("ROLLBACK");
      }
    }
  }

  @Test
  void theListOfKeyWordsAndTheirQuotingArePostgresqls() throws IOException {
    try (ByteClient postgres = servers.postgres();
        ByteClient massif = servers.massif()) {
      String all = String.join(",", words(postgres).stream().map(Word::text).toList());
      for (String sql :
          List.of(
              "SELECT k::text FROM pg_get_keywords() k ORDER BY word",
              "SELECT quote_ident(w) || format(' %I', w) FROM string_to_table('"
                  + all
                  + "', ',') w ORDER BY w")) {
        assertThat(massif.values(sql)).isEqualTo(postgres.values(sql));
      }
    }
  }

  /// Returns the parse tree as text, or the error of a well-formed statement.
  private static Optional<String> meaning(String sql) {
    try {
      String tree = SqlParser.parseOneNew(sql).statement().toString();
      // The quotes in a tree's texts and the lengths of its parts are only spelling.
      return Optional.of(POSITION.matcher(tree).replaceAll("").replace("\"", "").replace(" ", ""));
    } catch (SqlException e) {
      String state = e.state().code();
      return state.equals("42601") ? Optional.empty() : Optional.of(state);
    }
  }

  /// The known words are those that PostgreSQL 15 takes for names, and those that fail at a later
  /// stage than the parser. No others may join them unseen.
  private void requireKnown(Map<String, Set<String>> onlyHere) throws IOException {
    Map<String, List<String>> placesByWords = new TreeMap<>();
    onlyHere.forEach((place, words) ->
        placesByWords.computeIfAbsent(String.join(" ", words), _ -> new ArrayList<>()).add(place));
    StringBuilder text = new StringBuilder();
    placesByWords.forEach((words, places) ->
        text.append(words).append("\n  ").append(String.join("\n  ", places)).append('\n'));
    Path known = FOLDER.resolve("taken-only-here-" + version + ".txt");
    if (Boolean.getBoolean("massif.corpus.accept")) {
      Files.writeString(known, text);
    }
    assertThat(text.toString()).isEqualTo(Files.readString(known));
  }

  private static List<Word> words(ByteClient postgres) throws IOException {
    Map<String, Word> words = new TreeMap<>();
    for (String folder : List.of("parser", "plpgsql")) {
      try (Stream<Path> files = Files.list(PARSERS.resolve(folder))) {
        for (Path file : files.toList()) {
          LITERAL
              .matcher(Files.readString(file))
              .results()
              .forEach(it -> words.put(it.group(1), new Word(it.group(1), false, 'U', true)));
        }
      }
    }
    String listed = "SELECT concat(catcode, barelabel, word) FROM pg_get_keywords()";
    for (String row : postgres.values(listed)) {
      words.put(
          row.substring(2), new Word(row.substring(2), true, row.charAt(0), row.charAt(1) == 't'));
    }
    assertThat(words).containsKeys("select", "backup", "elsif");
    return List.copyOf(words.values());
  }
}
