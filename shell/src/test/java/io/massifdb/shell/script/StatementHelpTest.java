package io.massifdb.shell.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.shell.script.StatementHelp.Topic;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Compares the topics of `\h` with the grammar.
class StatementHelpTest {
  private static final Path PARSERS =
      Path.of("../sql-frontend/src/main/java/io/massifdb/sqlfrontend/parser");
  private static final Path KEY_WORDS =
      Path.of(
          "../system-catalog/src/main/resources/io/massifdb/systemcatalog/listing/keywords.txt");
  private static final Pattern WORD_TEST =
      Pattern.compile("\\.(?:accept|expect|word|is)\\([^)]*\\)|case \"[^>]*->");
  private static final Pattern WORD = Pattern.compile("\"([a-z_]{2,})\"");

  /// PostgreSQL's grammar has these too, though not as key words.
  private static final String OPTIONS_OF_POSTGRESQL =
      """
      allow_connections basetype bypassrls canonical check_option combinefunc createdb createrole
      event_trigger finalfunc finalfunc_extra initcond is_template leftarg login modulus
      multirange_type_name nobypassrls nocreatedb nocreaterole noinherit nologin noreplication
      nosuperuser permissive pg_catalog remainder replication restrictive rightarg sfunc stype
      subtype subtype_diff subtype_opclass superuser timestamptz commutator deserialfunc
      finalfunc_modify gtcmp hashes ltcmp merges mfinalfunc mfinalfunc_extra mfinalfunc_modify
      minitcond minvfunc msfunc msspace mstype negator serialfunc sortop sspace
      """;

  private static Stream<Statement> examples(Topic topic) {
    return SqlParser.parse(topic.examples()).stream().map(ParsedStatement::statement);
  }

  @Test
  void eachTopicHasExamplesThatParseAndIsFoundByItsNames() {
    for (Topic topic : StatementHelp.TOPICS) {
      assertThat(examples(topic)).as(topic.name()).isNotEmpty();
      assertThat(topic.examples()).contains(topic.name().split(" "));
      assertThat(topic.syntax()).contains(topic.name().split(" "));
      assertThat(Path.of("../docs", topic.page())).exists();
      for (String name : topic.names()) {
        assertThat(StatementHelp.about(name.toLowerCase(Locale.ROOT) + ";"))
            .startsWith(topic.name() + "\n" + topic.purpose());
      }
    }
  }

  /// A new statement or clause of ours brings a word that PostgreSQL's grammar lacks.
  @Test
  void eachWordThatOnlyOurGrammarHasIsExplained() throws IOException {
    Set<String> words = new TreeSet<>();
    try (Stream<Path> files = Files.list(PARSERS)) {
      for (Path file :
          files.filter(it -> it.toString().matches(".*(Parser|Clause)\\.java")).toList()) {
        WORD_TEST
            .matcher(Files.readString(file))
            .results()
            .flatMap(test -> WORD.matcher(test.group()).results())
            .forEach(word -> words.add(word.group(1)));
      }
    }
    Files.readAllLines(KEY_WORDS).forEach(line -> words.remove(line.replaceFirst("\t.*", "")));
    List.of(OPTIONS_OF_POSTGRESQL.split("\\s+")).forEach(words::remove);
    assertThat(words).contains("backup", "unsplit", "follower_read_timestamp");
    for (Topic topic : StatementHelp.TOPICS) {
      List.of(topic.syntax().toLowerCase(Locale.ROOT).split("\\W+")).forEach(words::remove);
    }
    assertThat(words).as("words that statements.txt lacks").isEmpty();
  }

  @Test
  void eachKindOfStatementThatOnlyWeHaveHasAnExample() throws IOException {
    List<Statement> shown =
        StatementHelp.TOPICS.stream().flatMap(StatementHelpTest::examples).toList();
    assertThat(shown.stream().<Class<?>>map(Statement::getClass))
        .containsAll(records(JobStatement.class).toList())
        .containsAll(records(Utility.ClusterSettingStatement.class).toList());

    // Every kind of statement has a row there, and ours say that PostgreSQL lacks them.
    List<String> matrix =
        Files.readAllLines(
            Path.of("../testing/sql-tests/src/test/resources/privileges/matrix.txt"));
    Set<String> ours = new TreeSet<>();
    for (int line = 1; line < matrix.size(); line++) {
      if (matrix.get(line - 1).startsWith("# differs: PostgreSQL has no")) {
        String row = matrix.get(matrix.get(line).startsWith("# at 18") ? line + 1 : line);
        String sql = row.replaceAll("^[^|]*\\| | UNDO.*", "");
        ours.add(SqlParser.parse(sql).getLast().statement().tag());
      }
    }
    assertThat(ours).contains("CHECK TABLE");
    assertThat(shown.stream().map(Statement::tag)).containsAll(ours);
  }

  private static Stream<Class<?>> records(Class<?> family) {
    return family.isSealed()
        ? Stream.of(family.getPermittedSubclasses()).flatMap(StatementHelpTest::records)
        : Stream.of(family);
  }

  @Test
  void wordsLeadToTheirTopics() {
    assertThat(StatementHelp.about(" "))
        .contains(StatementHelp.TOPICS.stream().map(Topic::name).toList());
    assertThat(StatementHelp.about("jobs"))
        .contains("SHOW JOBS\n", "PAUSE JOB id", "RESUME JOB id", "CANCEL JOB id");
    assertThat(StatementHelp.about("zones"))
        .contains("CONFIGURE ZONE\n", "SHOW ZONE CONFIGURATION");
    assertThat(StatementHelp.about("cluster  settings")).contains("RESET CLUSTER SETTING name");
    assertThat(StatementHelp.about("restore table orders")).startsWith("RESTORE\n");
    assertThat(StatementHelp.about("alter table")).containsSubsequence("See also", "SPLIT AT");
    assertThat(StatementHelp.about("create sch")).startsWith("CREATE SCHEDULE\n");
    assertThat(StatementHelp.about("ttl")).contains("ttl_expiration_expression");
    assertThat(StatementHelp.about("vectors")).contains("USING {hnsw | ivfflat}");
    assertThat(StatementHelp.about("commit prepared")).startsWith("PREPARE TRANSACTION\n");
    assertThat(StatementHelp.about("%s (")).isEqualTo("No help for \"%s (\". Try \\h.");
    assertThat(StatementHelp.about("create role"))
        .isEqualTo("No help for \"create role\". Try \\h.");
  }
}
