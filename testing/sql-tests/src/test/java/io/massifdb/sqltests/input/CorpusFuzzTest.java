package io.massifdb.sqltests.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.massifdb.sqltests.input.ByteClient.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Plays the recorded scripts, and before each statement tries mutations of it and undoes them.
@EnabledIfSystemProperty(named = "massif.fuzz.corpus", matches = "true")
final class CorpusFuzzTest {
  @RegisterExtension static final Servers SERVERS = new Servers();

  /// Statements that wait for the client or end sessions by design.
  private static final Pattern SKIPPED = Pattern.compile("(?i)stdin|pg_terminate|idle_");

  private final Fuzzer fuzzer = new Fuzzer();

  @Test
  void noMutationIsAnInternalError() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/resources/postgresql"));
        ByteClient administrator = SERVERS.massif()) {
      for (Path script : files.filter(it -> it.toString().endsWith(".sql")).sorted().toList()) {
        String database = "fuzz " + script.getFileName();
        administrator.values("CREATE DATABASE \"" + database + "\"");
        try (ByteClient client = SERVERS.massif("database", database, "statement_timeout", "1s")) {
          play(client, Files.readString(script, ISO_8859_1).replaceAll("(?m)^--.*\n", ""));
        }
      }
    }
    fuzzer.assertNoFaults();
  }

  private void play(ByteClient client, String script) throws IOException {
    List<String> statements =
        Stream.of(script.split(";\n"))
            .filter(it -> !it.isBlank() && !SKIPPED.matcher(it).find())
            .toList();
    List<String> words = statements.stream().flatMap(it -> Fuzzer.tokens(it).stream()).toList();
    char status = 'I';
    for (String valid : statements) {
      for (int i = status == 'I' ? fuzzer.cases(1) : 0; i > 0; i--) {
        String mutant = fuzzer.sql(valid, words);
        client.query("BEGIN");
        Answer answer = client.query(mutant);
        // A mutation can ask for billions of rows, and then a limit must end it.
        if (!List.of("57014", "53200").contains(answer.state())) {
          fuzzer.check(mutant, answer);
        }
        client.query("ROLLBACK");
      }
      status = client.query(valid).status();
    }
  }
}
