package io.massifdb.sqltests.input;

import static io.massifdb.sqltests.input.ByteClient.SYNC;
import static io.massifdb.sqltests.input.ByteClient.int16;
import static io.massifdb.sqltests.input.ByteClient.int32;
import static io.massifdb.sqltests.input.ByteClient.message;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.input.ByteClient.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Whatever a client sends, it gets a result or a proper error in time, and the node lives on.
@Tag("slow")
final class ParserFuzzTest {
  @RegisterExtension static final Servers SERVERS = new Servers();

  private static final Path SAMPLES = Path.of("src/test/resources/input");

  private final Fuzzer fuzzer = new Fuzzer();

  @BeforeAll
  static void createSchema() throws IOException {
    try (ByteClient client = connect()) {
      for (String sql :
          List.of(
              "CREATE TYPE mood AS ENUM ('sad', 'happy')",
              "CREATE TYPE pair AS (n int, s text)",
              "CREATE DOMAIN small AS int CHECK (VALUE < 10)",
              "CREATE TABLE a (id int PRIMARY KEY, name text, tags text[], doc jsonb)",
              "CREATE TABLE b (id int, a_id int REFERENCES a, price numeric(8, 2), made"
                  + " timestamptz)",
              "CREATE VIEW v AS SELECT id FROM a",
              "INSERT INTO a VALUES (1, 'xa', '{p,q}', '{\"k\": [1]}'), (2, NULL, NULL, NULL)",
              "INSERT INTO b VALUES (1, 1, 2.5, '2024-01-02'), (3, NULL, NULL, NULL)")) {
        client.values(sql);
      }
    }
  }

  private static ByteClient connect() throws IOException {
    return SERVERS.massif("statement_timeout", "20s");
  }

  @AfterEach
  void nothingWentWrong() throws IOException {
    fuzzer.assertNoFaults();
    try (ByteClient client = connect()) {
      assertThat(client.values("SELECT count(*) > 0 FROM pg_class")).containsExactly("t");
    }
  }

  @Test
  void textAndBinaryInputOfEachType() throws IOException {
    try (ByteClient client = connect()) {
      for (String line : Files.readAllLines(SAMPLES.resolve("values.txt"))) {
        String type = line.substring(0, line.indexOf('\t'));
        String text = line.substring(type.length() + 1);
        List<String> binary = client.execute("SELECT $1::text::" + type, 1, text).values();
        assertThat(binary).as(line).hasSize(1);
        // What is accepted must also be fit to print and to send.
        String sql = "SELECT $1::%1$s, $1::%1$s::text".formatted(type);
        for (int i = fuzzer.cases(25); i > 0; i--) {
          String mutant = fuzzer.text(text);
          fuzzer.check(type + " " + mutant, client.execute(sql, 0, mutant));
          mutant = fuzzer.bytes(binary.getFirst());
          fuzzer.check("binary " + type + " " + mutant, client.execute(sql, 1, mutant));
        }
      }
    }
  }

  @Test
  void sqlText() throws IOException {
    List<String> statements = Files.readAllLines(SAMPLES.resolve("statements.txt"));
    List<String> words = statements.stream().flatMap(it -> Fuzzer.tokens(it).stream()).toList();
    try (ByteClient client = connect()) {
      for (String valid : statements) {
        assertThat(rolledBack(client, valid).error()).as(valid).isEmpty();
        for (int i = fuzzer.cases(20); i > 0; i--) {
          String mutant = fuzzer.sql(valid, words);
          fuzzer.check(mutant, rolledBack(client, mutant));
        }
      }
    }
  }

  @Test
  void casesThatOtherSeedsFound() throws IOException {
    try (ByteClient client = connect()) {
      assertThat(client.query("SELECT id FROM a WHERE 'b' IN (SELECT unnest(-1))").state())
          .isEqualTo("42883");
      assertThat(client.query("SELECT * FROM unnest(ARRAY[1], 2)").state()).isEqualTo("42883");
      assertThat(client.query("SELECT '92233720368547758075:06.7'::interval").state())
          .startsWith("22");
    }
  }

  private static Answer rolledBack(ByteClient client, String sql) throws IOException {
    client.values("BEGIN");
    Answer answer = client.query(sql);
    client.values("ROLLBACK; DEALLOCATE ALL");
    return answer;
  }

  @Test
  void copyData() throws IOException {
    try (ByteClient client = connect()) {
      client.values(
          "CREATE TEMPORARY TABLE loaded (id int, name varchar(5), tags text[], doc jsonb)");
      for (String format : List.of("", "CSV HEADER", "BINARY")) {
        String valid =
            String.join(
                "",
                client.values(
                    "COPY (SELECT 1, 'a\"b', '{p,q}'::text[], '[1]'::jsonb FROM generate_series(1,"
                        + " 2)) TO STDOUT "
                        + format));
        String sql = "COPY loaded FROM STDIN " + format;
        assertThat(client.copy(sql, valid).error()).isEmpty();
        for (int i = fuzzer.cases(150); i > 0; i--) {
          String mutant = fuzzer.bytes(valid);
          fuzzer.check(format + " " + mutant, client.copy(sql, mutant, 1 + fuzzer.below(50)));
        }
      }
      fuzzer.check("the loaded rows", client.query("TABLE loaded"));
    }
  }

  @Test
  void protocolMessages() throws IOException {
    List<String> valid = new ArrayList<>(ByteClient.extended("SELECT $1::int, $2", 0, "1", "a"));
    valid.addAll(
        List.of(
            SYNC,
            message('P', "s\0SELECT $1 FROM a\0" + int16(1) + int32(23)),
            message('D', "Ss\0"),
            message(
                'B', "p\0s\0" + int16(1) + int16(1) + int16(1) + int32(4) + int32(7) + int16(0)),
            message('E', "p\0" + int32(1)),
            message('H', ""),
            message('E', "p\0" + int32(1)),
            message('C', "Pp\0"),
            SYNC,
            message('Q', "BEGIN; SELECT 1\0"),
            message('Q', "COPY b (id) FROM STDIN\0"),
            message('d', "1\n"),
            message('c', ""),
            message(
                'F', int32(957) + int16(1) + int16(1) + int16(1) + int32(4) + int32(0) + int16(1)),
            message('f', "stop\0")));
    for (int i = fuzzer.cases(150); i > 0; i--) {
      List<String> messages = new ArrayList<>(valid);
      String changed;
      do {
        int at = fuzzer.below(messages.size());
        String old = messages.get(at);
        changed =
            switch (fuzzer.below(8)) {
              case 0 -> fuzzer.pick(valid);
              case 1 -> message((char) fuzzer.below(128), old.substring(5));
              // A length that is too long is no fault: the server waits for the rest.
              case 2 -> old.charAt(0) + int32(fuzzer.pick(List.of(-1, 0, 3, Integer.MAX_VALUE)));
              default -> message(old.charAt(0), fuzzer.bytes(old.substring(5)));
            };
        messages.set(at, changed);
      } while (fuzzer.below(3) == 0);
      try (ByteClient client = connect()) {
        for (Answer answer : client.sendLast(String.join("", messages))) {
          fuzzer.checkError(changed, answer);
        }
      }
    }
  }

  @Test
  void startupMessages() throws IOException {
    String valid =
        ByteClient.startup(
                "client_encoding", "LATIN1", "options", "-c work_mem=4MB --DateStyle=ISO")
            .substring(4);
    for (int i = fuzzer.cases(60); i > 0; i--) {
      String mutant = fuzzer.bytes(valid);
      try (ByteClient client = new ByteClient(SERVERS.port())) {
        for (Answer answer : client.sendLast(int32(mutant.length() + 4) + mutant)) {
          fuzzer.checkError(mutant, answer);
        }
      }
    }
  }
}
