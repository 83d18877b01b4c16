package io.massifdb.sqlfrontend.fingerprint;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NormalizedTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SELECT a FROM t WHERE id = 5;                 | SELECT a FROM t WHERE id = $1
          SELECT 'it''s', E'a\\'b', x'1f', U&'d', 1.5e-3 | SELECT $1, $2, $3, $4, $5
          SELECT $q$ a $$ b $q$, $$c$$                  | SELECT $1, $2
          SELECT 7 FROM t WHERE a = $2 AND b = $1       | SELECT $3 FROM t WHERE a = $2 AND b = $1
          SELECT a -1, (-2) FROM t WHERE b=-3           | SELECT a -$1, ($2) FROM t WHERE b=$3
          SELECT "a'1", b2 FROM t /* x /* 'y' */ z */ u | SELECT "a'1", b2 FROM t u
          SELECT a FROM t ORDER BY 1, 2 + a LIMIT 3     | SELECT a FROM t ORDER BY 1, $1 + a LIMIT $2
          SELECT '1'::numeric(9, 2), f(4)               | SELECT $1::numeric(9, 2), f($2)
          UPDATE t SET a = NULL WHERE b IS NOT NULL     | UPDATE t SET a = $1 WHERE b IS NOT NULL
          CREATE TABLE t (a int NULL DEFAULT 5)         | CREATE TABLE t (a int NULL DEFAULT $1)
          ALTER ROLE r PASSWORD 'secret'                | ALTER ROLE r PASSWORD $1
          SELECT 'never closed                          | SELECT $1
          SELECT $tag$ never closed                     | SELECT $1
          """)
  void constantsAndCommentsAreTakenOut(String sql, String shown) {
    assertThat(NormalizedText.of(sql).text()).isEqualTo(shown);
  }

  @Test
  void aContinuedStringKeepsItsEscapes() {
    assertThat(NormalizedText.of("SELECT E'a'\n'b\\' secret'").text()).isEqualTo("SELECT $1");
  }

  @Test
  void theIdIgnoresSpellingButNotNames() {
    long id = NormalizedText.of("SELECT a FROM t WHERE id = 5").id();
    assertThat(NormalizedText.of("select A\nfrom T where id=$1 -- hi").id()).isEqualTo(id);
    assertThat(NormalizedText.of("SELECT a FROM t WHERE id = -'x'").id()).isNotEqualTo(id);
    assertThat(NormalizedText.of("SELECT a FROM u WHERE id = 5").id()).isNotEqualTo(id);
    assertThat(NormalizedText.of("SELECT a FROM \"T\" WHERE id = 5").id()).isNotEqualTo(id);
  }

  @Test
  void aLongTextIsCutButAllOfItMakesTheId() {
    String head = "INSERT INTO t VALUES (1)" + ", (2)".repeat(2000);
    assertThat(NormalizedText.of(head + " RETURNING a").text())
        .hasSizeBetween(NormalizedText.CHARACTERS_MAX - 20, NormalizedText.CHARACTERS_MAX)
        .startsWith("INSERT INTO t VALUES ($1), ($2)")
        .endsWith(", ... ($2001) RETURNING a");
    assertThat(NormalizedText.of(head).fullText()).contains("($1000)").endsWith("($2001)");
    assertThat(NormalizedText.of(head + " RETURNING a").id())
        .isNotEqualTo(NormalizedText.of(head).id());
  }

  @Test
  void aHugeTextKeepsItsEndAndItsNumbering() {
    NormalizedText text =
        NormalizedText.of("INSERT INTO t VALUES (1)" + ", (2)".repeat(50_000) + " RETURNING a");
    assertThat(text.text())
        .hasSizeLessThanOrEqualTo(NormalizedText.CHARACTERS_MAX)
        .endsWith("($50001) RETURNING a");
    assertThat(text.fullText()).isNull();
  }

  @Property(tries = 2000)
  void anyTextHasOne(
      @ForAll
          @Chars({'\'', '"', '$', 'e', 'u', '&', '\\', '-', '/', '*', '1', '.', '(', ')', ' ', ';'})
          @StringLength(max = 12)
          String sql) {
    assertThat(NormalizedText.of(sql).id()).isNotZero();
  }
}
