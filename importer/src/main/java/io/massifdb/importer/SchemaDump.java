package io.massifdb.importer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.connection.ConnectionTarget;
import io.massifdb.shell.input.SqlLexer;
import io.massifdb.shell.input.SqlToken;
import io.massifdb.shell.system.Host;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The source's schema, as the statements that `pg_dump` writes.
///
/// @param first run before the rows are copied
/// @param atCutOver would disturb the subscription: triggers that fire for replicated changes too,
///   whose effects arrive by themselves, and checks that older rows need not meet
record SchemaDump(List<String> first, List<String> atCutOver) {
  private static final int LABEL_LENGTH_MAX = 120;

  /// These match the tokens of a statement, each followed by a zero character.
  private static final Pattern SESSION_SETTING =
      tokens("SET (?!SESSION AUTHORIZATION ).*|SELECT pg_catalog \\. set_config .*");

  private static final Pattern FIRES_ON_REPLICAS =
      tokens("ALTER TABLE .* ENABLE (ALWAYS|REPLICA) TRIGGER [^ ]+ ");
  private static final Pattern UNVALIDATED_CHECK =
      tokens("ALTER (?:TABLE|DOMAIN) .*? ADD CONSTRAINT ([^ ]+) CHECK .* NOT VALID ");
  private static final Pattern CONSTRAINT_COMMENT = tokens("COMMENT ON CONSTRAINT ([^ ]+) .*");

  private static Pattern tokens(String regex) {
    return Pattern.compile(regex.replace(' ', '\0'), Pattern.DOTALL);
  }

  /// Runs `pg_dump`. The source's publications and subscriptions stay behind.
  static SchemaDump of(ConnectionTarget source, String program) throws ImportException {
    ProcessBuilder builder =
        new ProcessBuilder(
            program,
            "--schema-only",
            "--no-publications",
            "--no-subscriptions",
            "--no-tablespaces",
            "--no-password",
            "--encoding=UTF8",
            "--lock-wait-timeout=60000",
            "--dbname=" + Conninfo.forDump(source));
    builder.environment().keySet().removeIf(name -> name.matches("PG.*|MASSIF_PASSWORD"));
    givePassword(builder, Objects.requireNonNullElse(source.value("password"), ""));
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      CompletableFuture<String> errors =
          CompletableFuture.supplyAsync(
              () -> text(process.getErrorStream()), Thread::startVirtualThread);
      String script = text(process.getInputStream());
      if (Host.waitFor(process) != 0) {
        throw new ImportException(
            program
                + " failed; it must be at least as new as the source, and --pg-dump names another: "
                + errors.join().lines().collect(Collectors.joining(" ")));
      }
      return parse(script);
    } catch (IOException | UncheckedIOException e) {
      throw new ImportException(
          "cannot run pg_dump; install PostgreSQL's client programs, or name it with --pg-dump: "
              + e.getMessage());
    }
  }

  /// The password goes through the environment, which other users cannot read.
  private static void givePassword(ProcessBuilder builder, String password) {
    Map<String, String> environment = builder.environment();
    if (US_ASCII.newEncoder().canEncode(password)) {
      environment.put("PGPASSWORD", password);
      return;
    }
    // The JVM would encode the value by the locale, which may lack its characters.
    StringBuilder octal = new StringBuilder();
    for (byte b : password.getBytes(UTF_8)) {
      octal.append(String.format(Locale.ROOT, "\\0%03o", b & 0xff));
    }
    environment.put("PGPASSWORD", octal.toString());
    builder
        .command()
        .addAll(
            0, List.of("sh", "-c", "PGPASSWORD=$(printf %b \"$PGPASSWORD\"); exec \"$@\"", "sh"));
  }

  private static String text(InputStream stream) {
    try (stream) {
      return new String(stream.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static SchemaDump parse(String script) {
    List<String> first = new ArrayList<>();
    List<String> atCutOver = new ArrayList<>();
    Set<String> lateConstraints = new HashSet<>();
    boolean asGrantor = false;
    for (String statement : statements(script)) {
      String words =
          SqlToken.all(statement).stream()
              .map(it -> it.text() + '\0')
              .collect(Collectors.joining());
      Matcher check = UNVALIDATED_CHECK.matcher(words);
      Matcher comment = CONSTRAINT_COMMENT.matcher(words);
      if (asGrantor) {
        // The grants of another role stay one unit with the statements that assume and leave it.
        first.add(first.removeLast() + "; " + statement);
        asGrantor = !statement.equals("RESET SESSION AUTHORIZATION");
      } else if (check.matches()) {
        lateConstraints.add(check.group(1));
        atCutOver.add(statement);
      } else if (FIRES_ON_REPLICAS.matcher(words).matches()
          || (comment.matches() && lateConstraints.contains(comment.group(1)))) {
        atCutOver.add(statement);
      } else if (!SESSION_SETTING.matcher(words).matches()) {
        first.add(statement);
        asGrantor = statement.startsWith("SET SESSION AUTHORIZATION");
      }
    }
    return new SchemaDump(first, atCutOver);
  }

  /// Leaves out the comments and the commands for psql that stand between statements.
  private static List<String> statements(String script) {
    List<String> statements = new ArrayList<>();
    SqlLexer lexer = new SqlLexer();
    StringBuilder open = new StringBuilder();
    for (String line : script.split("\n", -1)) {
      if (open.isEmpty() && (line.startsWith("--") || line.startsWith("\\"))) {
        continue;
      }
      int from = 0;
      for (int at = lexer.advance(line, 0); at < line.length(); at = lexer.advance(line, at + 1)) {
        if (lexer.stop() == SqlLexer.Stop.SEMICOLON) {
          statements.add(open.append(line, from, at).toString().strip());
          open.setLength(0);
          from = at + 1;
        }
      }
      if (!open.isEmpty() || from < line.length()) {
        open.append(line, from, line.length()).append('\n');
      }
    }
    return statements;
  }

  /// The beginning of a statement, by which a person recognises it.
  static String label(String statement) {
    String flat = statement.replaceAll("\\s+", " ");
    return flat.length() <= LABEL_LENGTH_MAX ? flat : flat.substring(0, LABEL_LENGTH_MAX) + "...";
  }
}
