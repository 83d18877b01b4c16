package io.massifdb.sqltests.input;

import static io.massifdb.sqltests.input.ByteClient.utf8;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.sqltests.input.ByteClient.Answer;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class CopyInputTest {
  @RegisterExtension static final Servers SERVERS = new Servers(PostgresVersion.V18);

  private static final String TABLE = "CREATE TEMPORARY TABLE t (a text, b text)";
  private static final String CSV = "COPY t FROM STDIN (FORMAT csv, HEADER)";

  @Test
  void filesLoadAsPeopleSaveThem() throws IOException {
    try (ByteClient client = SERVERS.massif()) {
      client.values(TABLE);
      for (String end : List.of("\n", "\r", "\r\n")) {
        for (String mark : List.of("", "\uFEFF")) {
          String file = utf8(mark + String.join(end, "a,b", "1,é", "2,\"x\ny\""));
          assertThat(client.copy("COPY t FROM STDIN (FORMAT csv, HEADER match)", file, 1).error())
              .isEmpty();
          assertThat(client.values("DELETE FROM t RETURNING b"))
              .containsExactlyInAnyOrder(utf8("é"), "x\ny");
        }
      }
    }
  }

  @Test
  void filesThatWouldLoadWronglyAreRefused() throws IOException {
    try (ByteClient client = SERVERS.massif()) {
      client.values(TABLE);
      for (String charset : List.of("UTF-16", "UTF-16LE", "x-UTF-16LE-BOM", "UTF-32")) {
        String file = new String("a,b\r\n1,2\r\n".getBytes(Charset.forName(charset)), ISO_8859_1);
        assertThat(client.copy(CSV, file).field('H')).contains("UTF-16");
        assertThat(client.copy("COPY t FROM STDIN (ENCODING 'LATIN1')", file).field('H'))
            .contains("UTF-16");
      }
      assertThat(client.copy(CSV, "a,b\n1,\u00e9\n").field('H')).contains("ENCODING");
      assertThat(client.copy("COPY t FROM STDIN (ENCODING 'LATIN1')", utf8("\uFEFF1\t2\n")).state())
          .isEqualTo("22P04");
      assertThat(client.copy(CSV, "a,\"b\n1,2\n").state()).isEqualTo("22P04");
      Answer endless = client.copy(CSV, "a,b\n1,\"" + "x".repeat(33 << 20));
      assertThat(endless.state()).isEqualTo("54000");
      assertThat(endless.field('W')).isEqualTo("COPY t, line 2");
      assertThat(client.values("TABLE t")).isEmpty();
    }
  }

  @Test
  void dataAfterTheEndMarkerGivesAWarning() throws IOException {
    try (ByteClient client = SERVERS.massif()) {
      client.values(TABLE);
      assertThat(client.copy("COPY t FROM STDIN", "1\t2\n\\.\n\n").notices()).isEmpty();
      assertThat(client.copy(CSV, "a,b\n1,2\n\\.").error()).isEmpty();
      assertThat(client.copy("COPY t FROM STDIN", "1\t2\n\\.\n3\t4\n", 1).notices())
          .containsExactly("01000 skipped the data after the end-of-copy marker on line 2");
      assertThat(client.copy(CSV, "a,b\n1,2\n\\.\n3,4\n").state()).isEqualTo("22P04");
      assertThat(client.values("SELECT a FROM t")).containsExactly("1", "1", "1");
    }
  }

  @Test
  void controlCharactersAndDelimitersSurviveADumpAndALoad() throws IOException {
    try (ByteClient client = SERVERS.massif()) {
      client.values(TABLE);
      String value = "\b\f\n\r\t\u000b\\|";
      String line =
          client.values("COPY (SELECT '" + value + "', 'x') TO STDOUT (DELIMITER '|')").getFirst();
      assertThat(line).isEqualTo("\\b\\f\\n\\r\\t\\v\\\\\\||x\n");
      assertThat(client.copy("COPY t FROM STDIN (DELIMITER '|')", line).error()).isEmpty();
      assertThat(client.values("TABLE t")).containsExactly(value, "x");
    }
  }

  @Test
  void aValueKeepsItsOwnByteOrderMark() throws IOException {
    try (ByteClient client = SERVERS.massif()) {
      client.values(TABLE);
      for (String format : List.of("", "CSV")) {
        List<String> file = client.values("COPY (SELECT chr(65279), 1) TO STDOUT " + format);
        client.copy("COPY t FROM STDIN " + format, file.getFirst());
      }
      assertThat(client.values("SELECT ascii(a) FROM t")).containsExactly("65279", "65279");
    }
  }

  @Test
  @Tag("slow")
  void errorsNameThePlaceAsPostgresqlDoes() throws IOException {
    try (ByteClient theirs = SERVERS.postgres();
        ByteClient ours = SERVERS.massif()) {
      StringBuilder good = new StringBuilder();
      for (int i = 1; i <= 1500; i++) {
        good.append(i).append(",a,1,").append(i).append('\n');
      }
      for (ByteClient client : List.of(theirs, ours)) {
        client.values("CREATE DOMAIN positive AS numeric(3) NOT NULL CHECK (VALUE > 0)");
        client.values(
            "CREATE TABLE placed (s serial, id int PRIMARY KEY, v varchar(3) NOT NULL CHECK (v <>"
                + " 'no'), p positive, u int UNIQUE)");
        client.values("INSERT INTO placed (id, v, p, u) VALUES (0, 'a', 1, 0)");
      }
      for (String bad :
          List.of(
              "x,a,1,",
              "-1,long,1,",
              "-1,,1,",
              "-1,no,1,",
              "-1,a,0,",
              "-1,a,,",
              "-1,a,1000,",
              "0,a,1,",
              "-1,a,1,0",
              "7,a,1,",
              "1499,a,1,",
              "-1,a",
              "-1,a,1,,",
              "-1,\u00ff,1,",
              "-1,a,1,\r",
              "-1,\"a\nb\",x,",
              "-1,\"a",
              "-1," + "x".repeat(200) + ",1,")) {
        String sql = "COPY placed (id, v, p, u) FROM STDIN CSV";
        String data = good + bad + "\n-2,a,1,\n";
        assertThat(outcome(ours.copy(sql, data)))
            .as(bad)
            .isEqualTo(outcome(theirs.copy(sql, data)));
      }
    }
  }

  @Test
  @Tag("slow")
  void generatedDataIsReadAsPostgresqlReadsIt() throws IOException {
    Fuzzer fuzzer = new Fuzzer();
    List<String> pieces =
        List.of(
            "a",
            "a",
            "b",
            " ",
            "\t",
            ",",
            "\"",
            "\"\"",
            "\"a,\r\n\"",
            "\\",
            "\\\\",
            "\\N",
            "\\.",
            ".",
            "\n",
            "\r",
            "\r\n",
            "\\n",
            "\\\n",
            "\\303\\251",
            "\\xc3\\xA9",
            "\\101",
            "\\x4",
            "\\x",
            "\\400",
            "\\351",
            utf8("é"),
            "\u00e9",
            "\0");
    try (ByteClient theirs = SERVERS.postgres();
        ByteClient ours = SERVERS.massif()) {
      theirs.values(TABLE);
      ours.values(TABLE);
      for (int i = fuzzer.cases(400); i > 0; i--) {
        String options =
            fuzzer.pick(
                List.of(
                    "", "", "CSV", "CSV", "CSV ESCAPE '\\'", "ENCODING 'LATIN1'", "CSV NULL 'a'"));
        String end = fuzzer.pick(List.of("\n", "\r", "\r\n"));
        StringBuilder data = new StringBuilder();
        for (int field = 2 + 2 * fuzzer.below(3); field > 0; field--) {
          for (int count = fuzzer.below(3); count > 0; count--) {
            data.append(fuzzer.pick(pieces));
          }
          data.append(field % 2 == 1 ? end : options.startsWith("CSV") ? "," : "\t");
        }
        int piece = 1 + fuzzer.below(20);
        String expected = load(theirs, options, data.toString(), 1000);
        String actual = load(ours, options, data.toString(), piece);
        // PostgreSQL checks the encoding ahead of its lines, so it may find another fault first.
        boolean bothRefuse = expected.startsWith("22021") && actual.startsWith("22");
        if (!actual.equals(expected) && !bothRefuse) {
          fuzzer.fault(actual + " instead of " + expected, options + ": " + data);
        }
      }
    }
    fuzzer.assertNoFaults();
  }

  private static String load(ByteClient client, String options, String data, int piece)
      throws IOException {
    client.values("BEGIN");
    Answer answer = client.copy("COPY t FROM STDIN " + options, data, piece);
    String result =
        answer.error().isEmpty()
            ? client.values("SELECT a, a IS NULL, b, b IS NULL FROM t ORDER BY 1, 3").toString()
            : outcome(answer);
    client.values("ROLLBACK");
    return result;
  }

  private static String outcome(Answer answer) {
    return answer.state() + " " + answer.field('M') + " / " + answer.field('W');
  }
}
