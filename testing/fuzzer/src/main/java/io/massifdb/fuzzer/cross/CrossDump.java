package io.massifdb.fuzzer.cross;

import io.massifdb.fuzzer.compare.CrossDifference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Runs pg_dump.
final class CrossDump {
  /// The step that compares the dumps of the two servers, as psql would run it.
  static final String COMMAND = "\\setenv PGDATABASE :DBNAME\n\\! pg_dump";

  private CrossDump() {}

  /// The lines of a dump, each behind the name of its object. Lines of definitions also have their
  /// number within the object, so that only rows and whole objects may come in another order.
  static List<String> lines(String program, CrossServers.Site site, String... arguments)
      throws CrossDifference {
    return lines(run(program, site, arguments));
  }

  /// Leaves out `tenant_group` and the parameters of a TTL, which PostgreSQL lacks.
  static List<String> linesWithoutOwnParameters(
      String program, CrossServers.Site site, String database) throws CrossDifference {
    return lines(
        run(program, site, database)
            .replaceAll("(?s)(, )?ttl='on', .*?ttl_pause_on_restore='true'", "")
            .replaceAll("\nWITH \\((tenant_group='?\\w+'?)?\\)", ""));
  }

  private static List<String> lines(String dump) {
    List<String> lines = new ArrayList<>();
    String object = "";
    int number = 0;
    for (String line : dump.lines().toList()) {
      if (line.startsWith("-- Name: ") || line.startsWith("-- Data for Name: ")) {
        object = line.substring("-- ".length(), line.indexOf(';'));
        number = 0;
      } else if (line.startsWith("SET default_table")) {
        // This line precedes the first object that needs it, so its place follows their order.
        lines.add(line);
      } else if (!line.isEmpty() && !line.matches("(--|\\\\(un)?restrict ).*")) {
        lines.add(object + (object.startsWith("Data") ? "" : " #" + ++number) + ": " + line);
      }
    }
    return lines;
  }

  private static String run(String program, CrossServers.Site site, String... arguments)
      throws CrossDifference {
    List<String> command = new ArrayList<>(List.of(program, "--no-password"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    site.login()
        .forEach(
            (key, value) -> builder.environment().put("PG" + key.toUpperCase(Locale.ROOT), value));
    try {
      Process process = builder.start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw new CrossDifference(
            "pg_dump fails", output.substring(Math.max(0, output.indexOf("pg_dump:"))));
      }
      return output;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
