package io.massifdb.shell.connection;

import io.massifdb.shell.input.TextEncoding;
import io.massifdb.shell.input.TextLines;
import io.massifdb.shell.system.Host;
import io.massifdb.shell.system.ShellException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// libpq's password file and service file.
final class ConnectionFiles {
  private static final Pattern PASSWORD_LINE =
      Pattern.compile("((?:[^:\\\\]|\\\\.)*+):".repeat(4) + "((?:[^:\\\\]|\\\\.)*+).*");

  private ConnectionFiles() {}

  /// The password of the first line that matches host, port, database and user.
  static @Nullable String password(
      Host host, String file, List<String> wanted, Consumer<String> warnings)
      throws ShellException {
    Path path = host.path(file);
    if (!Files.exists(path)) {
      return null;
    }
    if (isShared(path)) {
      warnings.accept(
          "WARNING:  the password file "
              + file
              + " is ignored because others have access to it; run chmod 600 on it");
      return null;
    }
    for (String line : lines(host, file)) {
      Matcher fields = PASSWORD_LINE.matcher(line);
      boolean matches = !line.startsWith("#") && fields.matches();
      for (int i = 0; matches && i < wanted.size(); i++) {
        String field = fields.group(i + 1);
        matches = field.equals("*") || unescaped(field).equals(wanted.get(i));
      }
      if (matches) {
        return unescaped(fields.group(5));
      }
    }
    return null;
  }

  private static String unescaped(String field) {
    return field.replaceAll("\\\\(.)", "$1");
  }

  private static boolean isShared(Path file) {
    try {
      return !PosixFilePermissions.toString(Files.getPosixFilePermissions(file)).endsWith("------");
    } catch (IOException | UnsupportedOperationException e) {
      return false; // Reading it will tell, or the system has no such permissions.
    }
  }

  /// The keywords of a section of the service file.
  static Map<String, String> service(Host host, String name) throws ShellException {
    String file = Objects.requireNonNullElse(host.variable("PGSERVICEFILE"), "~/.pg_service.conf");
    Map<String, String> values = new HashMap<>();
    boolean inside = false;
    boolean found = false;
    int number = 0;
    for (String text : lines(host, file)) {
      String line = text.strip();
      number++;
      if (line.startsWith("[")) {
        inside = line.equals("[" + name + "]");
        found |= inside;
      } else if (inside && !line.isEmpty() && !line.startsWith("#")) {
        String[] halves = line.split("\\s*=\\s*", 2);
        if (halves.length < 2) {
          throw new ShellException(file + ":" + number + ": expected keyword=value");
        }
        ConnectionKeywords.check(
            halves[0], halves[1], halves[0] + " (" + file + ":" + number + ")");
        values.put(halves[0], halves[1]);
      }
    }
    if (!found) {
      throw new ShellException(file + " has no service \"" + name + "\"");
    }
    return values;
  }

  private static List<String> lines(Host host, String file) throws ShellException {
    try (InputStream in = host.read(file)) {
      TextLines source = new TextLines(in, file, () -> TextEncoding.DEFAULT.statedBy(""));
      List<String> lines = new ArrayList<>();
      for (String line = source.next(); line != null; line = source.next()) {
        lines.add(line);
      }
      return lines;
    } catch (IOException e) {
      throw new ShellException(String.valueOf(e.getMessage()));
    }
  }
}
