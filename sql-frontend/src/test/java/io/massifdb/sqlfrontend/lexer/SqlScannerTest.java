package io.massifdb.sqlfrontend.lexer;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.massifdb.sqlfrontend.fingerprint.Fingerprint;
import io.massifdb.sqlfrontend.fingerprint.FingerprintLexer;
import io.massifdb.sqlfrontend.fingerprint.NormalizedText;
import io.massifdb.sqlfrontend.lexer.SqlScanner.Kind;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The lexer, the fingerprint and the normalized text all cut a text as PostgreSQL 15 does.
class SqlScannerTest {
  /// A `~` stands for a line break. The values are those that PostgreSQL 15 selects.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'a''b'                    | a'b
          'a\\'                     | a\\
          E'a\\'/*b'                | a'/*b
          'a'~'b'                   | ab
          'a' -- it's~ -- "~ 'b'    | ab
          E'a' -- c~'\\'b'          | a'b
          U&'\\00'~'61'             | a
          B'10'~'01'                | b1001
          $$'a$b$$                  | 'a$b
          $x$a$$ $xx$ $X$b$x$       | a$$ $xx$ $X$b
          $é1$--$é1$                | --
          /* ' /* $$ */ " */ 'a'    | a
          /*/ ' */ 'a'              | a
          """)
  void aConstantIsOneTokenForAll(String written, String value) {
    String sql = "select " + written.replace('~', '\n') + " where b = 1";
    assertThat(Lexer.tokens(sql).tokens().stream().map(it -> it.value))
        .containsExactly("select", value, "where", "b", "=", "1");
    assertThat(NormalizedText.of(sql).text()).isEqualTo("select $1 where b = $2");
    Fingerprint shape = FingerprintLexer.of(sql);
    if (written.matches("(/\\*.*\\*/ )?'[^~]*'")) {
      assertThat(requireNonNull(shape).text())
          .isEqualTo("select '" + value.replace("'", "''") + "' where b = $1");
    } else if (written.startsWith("E")) {
      assertThat(requireNonNull(shape).text()).isEqualTo(sql.replace("= 1", "= $1"));
    } else {
      assertThat(shape).isNull();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'a' 'b'          | 'a','b'
          'a' /* c */~'b'  | 'a',/* c */,'b'
          "a"~"b"          | "a","b"
          a$b$ $1 $ $b     | a$b$,$1,$,$,b
          be'\\' e'\\''    | be,'\\',e'\\''
          u&a U&"a""b"     | u,&,a,U&"a""b"
          a=-+1 a@-1       | a,=,-,+,1,a,@-,1
          a*/*b*/+--c      | a,*,/*b*/,+,--c
          1..2 1.e+3 1e+   | 1,.,.2,1.e+3,1,e,+
          """)
  void tokensEndWherePostgresEndsThem(String written, String expected) {
    String sql = written.replace('~', '\n');
    SqlScanner scanner = new SqlScanner(sql);
    List<String> found = new ArrayList<>();
    while (scanner.next() != Kind.END) {
      found.add(sql.substring(scanner.start(), scanner.end()));
    }
    assertThat(String.join(",", found)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"'a''", "E'a\\'", "E'a\\", "'a'\n'", "\"a\"\"", "$x$a$X$", "/* /* a */", "/*/"})
  void whatIsNotClosedTakesTheRest(String rest) {
    String sql = "select 1 where b = " + rest;
    assertThatThrownBy(() -> Lexer.tokens(sql)).hasMessageContaining("unterminated");
    assertThat(FingerprintLexer.of(sql)).isNull();
  }

  @Test
  @Timeout(20)
  void aLongTextTakesLinearTimeAndNoMemoryPerToken() {
    String sql =
        "+-".repeat(500_000) + " a 1.5 E'b'\n'c' $x$ $ $x$ /* /**/ */ \"d\"".repeat(20_000);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    SqlScanner scanner = new SqlScanner(sql);
    scanner.next();
    long before = threads.getCurrentThreadAllocatedBytes();
    int tokens = 1;
    while (scanner.next() != Kind.END) {
      tokens++;
    }
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(20_000);
    assertThat(tokens).isEqualTo(1_120_000);
  }
}
