package io.massifdb.importer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.system.Host;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// Runs `pg_dump`.
final class PgDump {
  /// Decodes the password and the arguments that [#escaped] has written, and runs the program.
  private static final String DECODER =
      """
      PGPASSWORD=$(printf %b "$PGPASSWORD")
      for it do
        shift
        case $it in *\\\\*) it=$(printf %b "$it") ;; esac
        set -- "$@" "$it"
      done
      exec "$0" "$@"\
      """;

  private PgDump() {}

  /// Returns the script of the schema. The source's publications and subscriptions stay behind.
  static String script(Server source, String program) throws ImportException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--schema-only",
                "--no-publications",
                "--no-subscriptions",
                "--no-tablespaces",
                "--no-password",
                "--encoding=UTF8",
                "--lock-wait-timeout=60000",
                "--dbname=" + Conninfo.forDump(source.address())));
    arguments.addAll(source.scope().dumpOptions(source));
    String password = Objects.requireNonNullElse(source.address().value("password"), "");
    try {
      Process process = command(program, arguments, password).start();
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
      return script;
    } catch (IOException | UncheckedIOException e) {
      throw new ImportException(
          "cannot run pg_dump; install PostgreSQL's client programs, or name it with --pg-dump: "
              + e.getMessage());
    }
  }

  /// The password goes through the environment, which other users cannot read.
  private static ProcessBuilder command(String program, List<String> arguments, String password) {
    // The JVM would encode other text by the locale, which may lack its characters.
    boolean plain = US_ASCII.newEncoder().canEncode(password + String.join("", arguments));
    List<String> command = new ArrayList<>(plain ? List.of() : List.of("sh", "-c", DECODER));
    command.add(program);
    arguments.forEach(argument -> command.add(plain ? argument : escaped(argument)));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().keySet().removeIf(name -> name.matches("PG.*|MASSIF_PASSWORD"));
    builder.environment().put("PGPASSWORD", plain ? password : escaped(password));
    return builder;
  }

  private static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    for (byte b : text.getBytes(UTF_8)) {
      escaped.append(
          b < 0 || b == '\\'
              ? String.format(Locale.ROOT, "\\0%03o", b & 0xff)
              : Character.toString(b));
    }
    return escaped.toString();
  }

  private static String text(InputStream stream) {
    try (stream) {
      return new String(stream.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
