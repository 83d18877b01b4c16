package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A database has the order of text that its locale asks for. The answers are PostgreSQL 18's.
class DatabaseLocaleTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String SCHEMA =
      """
      CREATE EXTENSION citext;
      CREATE DOMAIN word AS text CHECK (VALUE < 'zz');
      CREATE DOMAIN code AS text COLLATE "C";
      CREATE TYPE pair AS (w text, n int);
      CREATE TYPE span AS RANGE (subtype = text);
      CREATE TABLE words (w text PRIMARY KEY, v varchar(9), c text COLLATE "C", u text COLLATE "C.utf8",
        sv text COLLATE "sv-x-icu", doc jsonb, d word, dc code, p pair, a text[]);
      INSERT INTO words SELECT w, w, w, w, w, jsonb_build_object('w', w), w, w, ROW(w, 1)::pair, ARRAY[w]
        FROM unnest('{apple,Banana,Zebra,Äpfel}'::text[]) w;
      CREATE INDEX ON words ((doc ->> 'w'));
      CREATE VIEW listed AS SELECT doc ->> 'w' AS w FROM words;
      CREATE TABLE copied AS SELECT doc ->> 'w' AS w, c FROM words;
      CREATE TABLE parted (w text REFERENCES words) PARTITION BY RANGE (w);
      CREATE TABLE early PARTITION OF parted FOR VALUES FROM ('a') TO ('M');
      CREATE TABLE late PARTITION OF parted FOR VALUES FROM ('M') TO (MAXVALUE);
      INSERT INTO parted SELECT w FROM words;
      CREATE FUNCTION before(text, text) RETURNS boolean LANGUAGE sql AS 'SELECT $1 < $2';
      CREATE FUNCTION looped(a text, b text) RETURNS boolean LANGUAGE plpgsql
        AS 'DECLARE x text := a; BEGIN RETURN x < b; END';
      CREATE TABLE names (n name, d name COLLATE "default");
      INSERT INTO names SELECT w, w FROM words;
      CREATE TYPE coded AS (c text COLLATE "C", t text);
      CREATE DOMAIN before_b AS text COLLATE "C" CHECK (VALUE < 'B');
      CREATE DOMAIN before_a AS code CHECK (VALUE < 'a');
      CREATE VIEW sorted AS SELECT w FROM words WHERE doc > '{"w": "b"}' AND w::citext < 'zz' ORDER BY doc;
      """;

  private static final String ANSWERS =
      """
      SELECT string_agg(w, ' ' ORDER BY w) FROM words => Äpfel apple Banana Zebra
      SELECT string_agg(w, ' ') FROM (SELECT w FROM words ORDER BY w LIMIT 3) s => Äpfel apple Banana
      SELECT count(*) FROM words WHERE w BETWEEN 'a' AND 'c' => 3
      SELECT text_lt('a', 'B') || text_larger('a', 'B') || bttextcmp('a', 'B') => trueB-1
      SELECT min(w) || max(w) || min(v) || max(doc ->> 'w') FROM words => ÄpfelZebraÄpfelZebra
      SELECT string_agg(w, ' ' ORDER BY c) FROM words => Banana Zebra apple Äpfel
      SELECT string_agg(w, ' ' ORDER BY u) FROM words => Banana Zebra apple Äpfel
      SELECT string_agg(w, ' ' ORDER BY w COLLATE "C") FROM words => Banana Zebra apple Äpfel
      SELECT string_agg(w, ' ' ORDER BY c COLLATE "default") FROM words => Äpfel apple Banana Zebra
      SELECT string_agg(w, ' ' ORDER BY c || w) FROM words => Banana Zebra apple Äpfel
      SELECT string_agg(w, ' ' ORDER BY coalesce(c, w)) FROM words => Banana Zebra apple Äpfel
      SELECT string_agg(w, ' ' ORDER BY w || sv) FROM words => apple Banana Zebra Äpfel
      SELECT string_agg(w, ' ' ORDER BY d) || '/' || string_agg(w, ' ' ORDER BY dc) FROM words => Äpfel apple Banana Zebra/Banana Zebra apple Äpfel
      SELECT string_agg(w, ' ' ORDER BY p) || '/' || string_agg(w, ' ' ORDER BY a) FROM words => Äpfel apple Banana Zebra/Äpfel apple Banana Zebra
      SELECT string_agg(w, ' ' ORDER BY (1, doc ->> 'w')) FROM words => Äpfel apple Banana Zebra
      SELECT count(*) FILTER (WHERE c < w || 'b'), count(*) FILTER (WHERE c < 'b') FROM words => 4|3
      SELECT count(*) FROM words x JOIN words y ON x.w = y.c AND x.v = y.sv => 4
      SELECT ARRAY(SELECT doc ->> 'w' FROM words ORDER BY 1) => {Äpfel,apple,Banana,Zebra}
      SELECT ARRAY(SELECT DISTINCT doc ->> 'w' FROM words ORDER BY 1 DESC) => {Zebra,Banana,apple,Äpfel}
      SELECT ARRAY(SELECT doc ->> 'w' FROM words GROUP BY 1 HAVING doc ->> 'w' > 'b' ORDER BY 1) => {Banana,Zebra}
      SELECT ARRAY(SELECT DISTINCT ON (doc ->> 'w') w FROM words ORDER BY doc ->> 'w') => {Äpfel,apple,Banana,Zebra}
      SELECT ARRAY(SELECT w FROM words ORDER BY doc ->> 'w' FETCH FIRST 2 ROWS WITH TIES) => {Äpfel,apple}
      SELECT ARRAY(SELECT w FROM words ORDER BY doc ->> 'w' LIMIT 2 FOR UPDATE) => {Äpfel,apple}
      SELECT ARRAY(SELECT 'a' UNION SELECT 'B' UNION SELECT w FROM words WHERE false ORDER BY 1) => {a,B}
      SELECT ARRAY(VALUES ('B'), ('a') ORDER BY 1) => {a,B}
      SELECT array_agg(DISTINCT doc ->> 'w'), array_agg(DISTINCT doc ->> 'w' ORDER BY doc ->> 'w' DESC) FROM words => {Äpfel,apple,Banana,Zebra}|{Zebra,Banana,apple,Äpfel}
      SELECT max(r) FILTER (WHERE w = 'Banana') FROM (SELECT w, rank() OVER (ORDER BY doc ->> 'w') r FROM words) s => 3
      SELECT percentile_disc(0) WITHIN GROUP (ORDER BY doc ->> 'w'), rank('b') WITHIN GROUP (ORDER BY doc ->> 'w') FROM words => Äpfel|3
      SELECT 'a' < 'B', 'a'::varchar < 'B', 'a'::char(3) < 'B', ARRAY['a'] < ARRAY['B'], ('a', 1) < ('B', 1) => t|t|t|t|t
      SELECT 'a' < ALL (ARRAY['B']), 'a' < ALL (SELECT 'B'), 'B' > ANY ('{a}'), 'a'::name < 'B' => t|t|t|f
      SELECT greatest('a', 'B'), least('a', 'B'), array_sort('{B,a}'::text[]), upper('ß') => B|a|{a,B}|SS
      SELECT before('a', 'B'), before(w, 'B'), before(c, 'B'), looped('a', 'B') FROM words WHERE w = 'apple' => t|t|f|t
      SELECT ARRAY(SELECT w FROM listed ORDER BY w), ARRAY(SELECT w FROM copied ORDER BY w) => {Äpfel,apple,Banana,Zebra}|{Äpfel,apple,Banana,Zebra}
      SELECT string_agg(tableoid::regclass || ':' || w, ' ' ORDER BY w) FROM parted => early:Äpfel early:apple early:Banana late:Zebra
      SELECT count(*) FROM parted WHERE w < 'b' => 2
      SELECT 'B'::text <@ span('a', 'c') => t
      SELECT count(*) FROM words WHERE w LIKE 'B%' OR w ILIKE 'äP%' OR w ~ '^Z' => 3
      SELECT string_agg(attcollation::regcollation::text, ' ' ORDER BY attnum) FROM pg_attribute WHERE attrelid = 'copied'::regclass AND attnum > 0 => "default" "C"
      SELECT string_agg(w, ' ' ORDER BY w::citext) FROM words => Äpfel apple Banana Zebra
      SELECT 'ä'::citext < 'B', min(w::citext) FROM words => t|Äpfel
      SELECT string_agg(w, ' ' ORDER BY doc), string_agg(w, ' ' ORDER BY doc -> 'w' DESC), string_agg(w, ' ' ORDER BY jsonb_build_object(w, 1)) FROM words => Äpfel apple Banana Zebra|Zebra Banana apple Äpfel|Äpfel apple Banana Zebra
      SELECT ARRAY(SELECT w FROM words ORDER BY doc LIMIT 3), ARRAY(SELECT DISTINCT doc -> 'w' FROM words ORDER BY 1) => {Äpfel,apple,Banana}|{"\\"Äpfel\\"","\\"apple\\"","\\"Banana\\"","\\"Zebra\\""}
      SELECT ARRAY(SELECT w FROM words ORDER BY ARRAY[doc]), ARRAY(SELECT w FROM words ORDER BY (1, doc)) => {Äpfel,apple,Banana,Zebra}|{Äpfel,apple,Banana,Zebra}
      SELECT ARRAY(SELECT (1, doc ->> 'w') FROM words ORDER BY 1) => {"(1,Äpfel)","(1,apple)","(1,Banana)","(1,Zebra)"}
      SELECT ARRAY(SELECT w FROM words ORDER BY (c, doc)) => {Banana,Zebra,apple,Äpfel}
      SELECT count(*) FILTER (WHERE doc -> 'w' < '"b"'), count(*) FILTER (WHERE doc -> 'w' BETWEEN '"a"' AND '"c"') FROM words => 2|3
      SELECT count(*) FROM words x JOIN words y ON x.doc < y.doc WHERE y.w = 'Banana' => 2
      SELECT greatest('"a"'::jsonb, '"B"'), jsonb_cmp('"a"', '"B"'), '"a"'::jsonb < ALL (ARRAY['"B"'::jsonb]), '"a"'::jsonb < ANY ('{"\\"B\\""}') => "B"|-1|t|t
      SELECT jsonb_agg(DISTINCT doc -> 'w'), array_agg(DISTINCT doc -> 'w' ORDER BY doc -> 'w' DESC), min(ARRAY[doc -> 'w']) FROM words => ["Äpfel", "apple", "Banana", "Zebra"]|{"\\"Zebra\\"","\\"Banana\\"","\\"apple\\"","\\"Äpfel\\""}|{"\\"Äpfel\\""}
      SELECT percentile_disc(0) WITHIN GROUP (ORDER BY doc), rank('{"w": "b"}') WITHIN GROUP (ORDER BY doc) FROM words => {"w": "Äpfel"}|3
      SELECT max(r) FILTER (WHERE w = 'Banana') FROM (SELECT w, rank() OVER (ORDER BY doc) r FROM words) s => 3
      SELECT array_sort(array_agg(doc -> 'w')), array_sort(array_agg(w::citext), true) FROM words => {"\\"Äpfel\\"","\\"apple\\"","\\"Banana\\"","\\"Zebra\\""}|{Zebra,Banana,apple,Äpfel}
      SELECT string_agg(w, ' ' ORDER BY ARRAY[w::citext]), max(ARRAY[w::citext]), pg_typeof(max(w::citext)), array_agg(DISTINCT w::citext), string_agg(DISTINCT w::citext, ' ') FROM words => Äpfel apple Banana Zebra|{Zebra}|citext|{Äpfel,apple,Banana,Zebra}|Äpfel apple Banana Zebra
      SELECT count(*) FILTER (WHERE w::citext < 'B'), count(*) FILTER (WHERE w::citext < doc ->> 'x'), 'a'::citext < 'B'::text, 'A'::citext <= 'a', 'ä'::citext < ALL (SELECT 'B'::citext) FROM words => 2|0|t|t|t
      SELECT '"a"'::jsonb < ALL (SELECT '"B"'::jsonb) => t
      SELECT max(ROW(doc ->> 'w', 1)), min(ROW(doc, 1)), bool_and(ROW(doc ->> 'w', 0) < p) FROM words => (Zebra,1)|("{""w"": ""Äpfel""}",1)|t
      SELECT ROW('a'::text, 1) < '(B,1)'::pair, min(p), greatest(ROW('a'::text, 1), ROW('B'::text, 1)) FROM words => t|(Äpfel,1)|(B,1)
      SELECT ARRAY(SELECT w FROM words ORDER BY w::name), ARRAY(SELECT n FROM (SELECT (doc ->> 'w')::name n FROM words) s ORDER BY n), ARRAY(SELECT w FROM words ORDER BY c::name) => {Äpfel,apple,Banana,Zebra}|{Äpfel,apple,Banana,Zebra}|{Banana,Zebra,apple,Äpfel}
      SELECT count(*) FILTER (WHERE w::name < 'b'), count(*) FILTER (WHERE w::name < 'b'::text), count(*) FILTER (WHERE w::name = 'apple'), count(*) FILTER (WHERE w::name IN ('apple', 'x')) FROM words => 3|2|1|1
      SELECT ARRAY(SELECT n FROM names ORDER BY n), ARRAY(SELECT n FROM names ORDER BY n::text), ARRAY(SELECT n FROM names ORDER BY n || 'x'), ARRAY(SELECT n::text FROM names ORDER BY 1), (SELECT min(n::text) FROM names) => {Banana,Zebra,apple,Äpfel}|{Banana,Zebra,apple,Äpfel}|{Banana,Zebra,apple,Äpfel}|{Banana,Zebra,apple,Äpfel}|Banana
      SELECT count(*), before(min(n), 'a') FROM names JOIN words ON n = w::name AND n = w WHERE n < 'b' => 3|t
      SELECT upper('é'::code), upper(dc), upper((ROW(w, w)::coded).c), (ROW(w, w)::coded).c < 'b', (ROW(w, w)::coded).t < 'b' FROM words WHERE w = 'Äpfel' => é|ÄPFEL|ÄPFEL|f|t
      SELECT string_agg(w, ' ' ORDER BY ROW(w, 'x')::coded), string_agg(w, ' ' ORDER BY ROW('x', w)::coded), string_agg(w, ' ' ORDER BY w::code) FROM words => Banana Zebra apple Äpfel|Äpfel apple Banana Zebra|Banana Zebra apple Äpfel
      SELECT 'a'::before_b, 'B'::before_a => a|B
      SELECT count(*) FROM (SELECT DISTINCT words FROM words) s => 4
      SELECT cardinality(array_agg(DISTINCT words)) FROM words => 4
      SELECT ARRAY(SELECT w FROM sorted), pg_get_viewdef('sorted') LIKE '%doc > %' => {Banana,Zebra}|t
      SELECT ARRAY(SELECT n FROM names UNION SELECT w::name FROM words ORDER BY 1) => {Banana,Zebra,apple,Äpfel}
      SELECT ARRAY(SELECT d FROM names ORDER BY d), (SELECT attcollation FROM pg_attribute WHERE attrelid = 'names'::regclass AND attname = 'd') => {Äpfel,apple,Banana,Zebra}|100
      """;

  @BeforeAll
  static void create() throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      run(first, "CREATE DATABASE icu TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en-US'");
      try (Connection session = connect("icu")) {
        run(session, SCHEMA);
      }
      run(first, "CREATE DATABASE cloned TEMPLATE icu");
    }
  }

  private static Connection connect(String database) throws SQLException {
    return CLUSTER.connect(0, "massif", database);
  }

  @ParameterizedTest
  @ValueSource(strings = {"icu", "cloned"})
  void textWithoutAnotherCollationHasTheDatabases(String database) throws SQLException {
    try (Connection session = connect(database)) {
      for (String line : ANSWERS.lines().toList()) {
        String[] parts = line.split(" => ", -1);
        assertThat(rows(session, parts[0])).as(parts[0]).containsExactly(parts[1]);
      }
    }
  }

  @Test
  void rangePartitionsHaveTheOrderOfTheirKeyOrAreRefused() throws SQLException {
    String create =
        "CREATE TABLE p (w text, c text COLLATE \"C\", i citext, j jsonb)"
            + " PARTITION BY RANGE (%s)";
    try (Connection session = connect("icu")) {
      for (String key :
          List.of(
              "i", "j", "(ARRAY[i])", "(j ->> 'w')", "w COLLATE \"C\"", "c COLLATE \"default\"")) {
        assertThatThrownBy(() -> run(session, create.formatted(key)))
            .as(key)
            .hasMessageContaining("key of range partitions is not supported");
      }
      run(
          session,
          create.formatted("(j ->> 'w') COLLATE \"default\", lower(w), c"),
          "CREATE TABLE p_low PARTITION OF p FOR VALUES FROM ('a', '', '') TO ('M', '', '')");
      assertThat(rows(session, "INSERT INTO p VALUES ('', '', '', '{\"w\": \"B\"}') RETURNING 1"))
          .containsExactly("1");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT w FROM words ORDER BY words",
        "SELECT max(s) FROM (SELECT doc ->> 'w' FROM words) s",
        "SELECT ARRAY[x] < ARRAY[x] FROM (SELECT 'a'::citext) x"
      })
  void rowsWhoseFieldsLackTheOrderAreNotCompared(String sql) throws SQLException {
    try (Connection session = connect("icu")) {
      assertThatThrownBy(() -> run(session, sql))
          .isInstanceOfSatisfying(
              SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("0A000"));
    }
  }

  @Test
  void anIndexServesTheOrder() throws SQLException {
    try (Connection session = connect("icu")) {
      assertThat(rows(session, "EXPLAIN SELECT w FROM words WHERE w > 'b' ORDER BY w LIMIT 1"))
          .noneMatch(line -> line.matches("(?i).*(sort|top|filter).*"));
      assertThat(rows(session, "CHECK TABLE words, parted")).isEmpty();
    }
  }

  @Test
  void aLocaleOfTheCLibraryMapsOneLetterToOne() throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      run(first, "CREATE DATABASE swedish TEMPLATE template0 LOCALE 'sv_SE.UTF-8'");
      assertThat(rows(first, "SELECT datcollate FROM pg_database WHERE datname = 'swedish'"))
          .containsExactly("sv_SE.UTF-8");
      assertThat(rows(first, "SELECT 'a' < 'B'")).containsExactly("f");
    }
    try (Connection session = connect("swedish")) {
      assertThat(rows(session, "SELECT 'a' < 'B', 'z' < 'ä', upper('äß')"))
          .containsExactly("t|t|Äß");
      assertThat(rows(session, "SHOW lc_collate")).containsExactly("sv_SE.UTF-8");
      assertThat(rows(session, "SHOW lc_ctype")).containsExactly("sv_SE.UTF-8");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      textBlock =
          """
          ascii  ; LOCALE 'C'                                       ; éß|f|f|f
          mixed  ; LC_COLLATE 'C' LC_CTYPE 'en_US.UTF-8'            ; Éß|t|t|f
          fast   ; LOCALE_PROVIDER builtin LOCALE 'PG_UNICODE_FAST' ; ÉSS|t|t|f
          """)
  void theLocaleSaysWhichCharactersAreLetters(String name, String options, String answer)
      throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      run(first, "CREATE DATABASE " + name + " TEMPLATE template0 " + options);
    }
    try (Connection session = connect(name)) {
      run(session, "CREATE TABLE t (w text PRIMARY KEY); INSERT INTO t VALUES ('éß')");
      run(session, "CREATE INDEX ON t (upper(w))");
      assertThat(rows(session, "SELECT upper(w), w ILIKE 'É%', w ~ '^\\w', w < 'z' FROM t"))
          .containsExactly(answer);
      run(
          session,
          "CREATE DOMAIN known AS text CHECK (upper(VALUE) = '"
              + answer.split("\\|", -1)[0]
              + "')");
      run(session, "SELECT w::known FROM t");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          42809 | CREATE DATABASE other LC_COLLATE 'xx_YY.UTF-8'
          0A000 | CREATE DATABASE other LC_COLLATE 'de_DE' LC_CTYPE 'C'
          42P17 | CREATE DATABASE other ICU_LOCALE 'de'
          42P17 | CREATE DATABASE other LOCALE_PROVIDER mine
          22023 | CREATE DATABASE other LOCALE_PROVIDER icu
          22023 | CREATE DATABASE other TEMPLATE icu ICU_LOCALE 'sv'
          42P21 | RESTORE TABLE icu.public.copied AS OF SYSTEM TIME '-1ms' WITH into_db = 'massif'
          """)
  void anOrderThatCannotBeHadIsRefused(String state, String sql) throws SQLException {
    try (Connection first = CLUSTER.connect(0)) {
      assertThatThrownBy(() -> run(first, sql))
          .isInstanceOfSatisfying(
              SQLException.class,
              e -> assertThat(e.getSQLState()).as(e.toString()).isEqualTo(state));
    }
  }
}
