package io.massifdb.sqltests.input;

import static io.massifdb.sqltests.input.ByteClient.SYNC;
import static io.massifdb.sqltests.input.ByteClient.message;
import static io.massifdb.sqltests.input.ByteClient.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.text.TextEncoding;
import io.massifdb.sqltests.input.ByteClient.Answer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class ClientEncodingTest {
  @RegisterExtension static final Servers SERVERS = new Servers();

  /// "é€" in WIN1252.
  private static final String WORD = "\u00e9\u0080";

  @Test
  void textIsConvertedInBothDirections() throws IOException {
    try (ByteClient windows = SERVERS.massif("client_encoding", "win1252");
        ByteClient unicode = SERVERS.massif()) {
      assertThat(windows.setting("client_encoding")).isEqualTo("WIN1252");
      assertThat(windows.values("SELECT pg_client_encoding()")).containsExactly("WIN1252");
      windows.values("CREATE TABLE words (" + WORD + " text)");
      windows.values("INSERT INTO words VALUES ('" + WORD + "')");
      for (int format = 0; format <= 1; format++) {
        assertThat(
                windows.execute("INSERT INTO words VALUES ($1) RETURNING *", format, WORD).values())
            .containsExactly(WORD);
      }
      windows.copy("COPY words FROM STDIN", WORD + "\n");
      windows.copy("COPY words FROM STDIN (ENCODING 'LATIN9')", "\u00e9\u00a4\n");
      windows.copy(
          "COPY words FROM STDIN BINARY",
          String.join("", windows.values("COPY words TO STDOUT BINARY")));

      Answer stored = unicode.query("SELECT * FROM words");
      assertThat(stored.names()).containsExactly(utf8("é€"));
      assertThat(stored.values()).hasSize(10).containsOnly(utf8("é€"));
      assertThat(windows.query("SELECT * FROM words").names()).containsExactly(WORD);
      assertThat(windows.values("COPY words TO STDOUT (HEADER)")).containsOnly(WORD + "\n");
      assertThat(unicode.values("COPY words TO STDOUT (ENCODING 'WIN1252')"))
          .containsOnly(WORD + "\n");
      assertThat(
              windows.execute("SELECT array_agg(" + WORD + ") FROM words", 1).values().getFirst())
          .endsWith(ByteClient.int32(2) + WORD);
      assertThat(windows.query("TABLE " + WORD).field('M')).contains('"' + WORD + '"');
      windows.values("SET my.word = '" + WORD + "'");
      assertThat(windows.values("SHOW my.word")).containsExactly(WORD);
      assertThat(windows.values("EXPLAIN SELECT * FROM words WHERE " + WORD + " = 'x'"))
          .anyMatch(line -> line.contains(WORD));
      windows.values("LISTEN " + WORD);
      unicode.values(utf8("NOTIFY é€, '€'"));
      assertThat(windows.awaitNotification()).isEqualTo(WORD + ":\u0080");
    }
  }

  @Test
  void theSettingFollowsTransactions() throws IOException {
    try (ByteClient client = SERVERS.massif("options", "-c client_encoding=LATIN9")) {
      String euro = "SELECT chr(8364)";
      assertThat(client.values(euro)).containsExactly("\u00a4");
      client.values("BEGIN; SET NAMES 'WIN1251'");
      assertThat(client.values(euro)).containsExactly("\u0088");
      client.values("ROLLBACK");
      assertThat(client.setting("client_encoding")).isEqualTo("LATIN9");
      client.values("SET client_encoding = sql_ascii");
      assertThat(client.values(euro)).containsExactly(utf8("€"));
      assertThat(client.query("SELECT '\u00e9'").state()).isEqualTo("22021");
      client.values("RESET client_encoding");
      assertThat(client.values(euro)).containsExactly("\u00a4");
      assertThat(client.query("SET client_encoding = sjis").state()).isEqualTo("0A000");
      assertThat(client.query("SET client_encoding = nosuch").state()).isEqualTo("22023");
    }
  }

  @Test
  void aMissingCharacterFailsTheStatement() throws IOException {
    try (ByteClient client = SERVERS.massif("client_encoding", "LATIN1")) {
      client.values("CREATE TABLE prices (v text)");
      for (String sql :
          List.of(
              "SELECT 1, '?' || chr(8364)",
              "SELECT 1 AS U&\"\\20AC\"",
              "SELECT chr(8364)::int",
              "COPY (SELECT chr(128512)) TO STDOUT",
              "INSERT INTO prices VALUES (chr(8364)) RETURNING v")) {
        assertThat(client.query(sql).state()).as(sql).isEqualTo("22P05");
        assertThat(client.execute(sql, 1).state()).as(sql).isEqualTo("22P05");
      }
      assertThat(client.values("SELECT count(*) FROM prices")).containsExactly("0");
      Answer notified = client.query("LISTEN c; SELECT pg_notify('c', chr(8364))");
      assertThat(
              notified.notices().isEmpty()
                  ? client.awaitNotification()
                  : notified.notices().getFirst())
          .startsWith("22P05");
    }
  }

  @Test
  void invalidUtf8LeavesTheConnectionOpen() throws IOException {
    try (ByteClient client = SERVERS.massif()) {
      client.values("CREATE TABLE kept (v text)");
      for (String messages :
          List.of(
              message('Q', "SELECT '\u00ff'\0"),
              message('P', "\0SELECT '\u00ff'\0\0\0") + SYNC,
              message('P', "\u00ff\0SELECT 1\0\0\0") + SYNC,
              message('B', "\u00ff\0\0\0\0\0\0\0\0") + SYNC,
              message('D', "S\u00ff\0") + SYNC,
              message('E', "\u00ff\0\0\0\0\0") + SYNC,
              message('C', "P\u00ff\0") + SYNC,
              String.join("", ByteClient.extended("SELECT $1::text", 1, "\u00ff")) + SYNC,
              message('Q', "COPY kept FROM STDIN\0") + message('f', "\u00ff\0"))) {
        client.values("BEGIN");
        Answer answer = client.exchange(messages);
        assertThat(answer.field('M'))
            .isEqualTo("invalid byte sequence for encoding \"UTF8\": 0xff");
        assertThat(answer.state()).isEqualTo("22021");
        assertThat(answer.status()).isEqualTo('E');
        client.values("ROLLBACK");
      }
    }
  }

  @Test
  @Tag("slow")
  void bytesMeanWhatTheyMeanInPostgresql() throws IOException {
    try (ByteClient theirs = SERVERS.postgres();
        ByteClient ours = SERVERS.massif()) {
      for (TextEncoding encoding : TextEncoding.values()) {
        String number = "SET NAMES '%1$s'; SELECT pg_char_to_encoding('%1$s')".formatted(encoding);
        assertThat(ours.values(number)).isEqualTo(theirs.values(number));
        for (int i = Math.min(128, new Fuzzer().cases(8)); i > 0; i--) {
          char each = (char) (128 + i * 33 % 128);
          String sql = "SELECT $1::text, ascii($1::text)";
          Answer expected = theirs.execute(sql, 0, String.valueOf(each));
          Answer actual = ours.execute(sql, 0, String.valueOf(each));
          assertThat(List.of(actual.values(), actual.state(), actual.field('M')))
              .as("byte %d of %s", (int) each, encoding)
              .isEqualTo(List.of(expected.values(), expected.state(), expected.field('M')));
        }
      }
    }
  }
}
