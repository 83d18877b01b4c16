package io.massifdb.server.command.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.server.seam.FileFailures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads lines of `key = value`, as in `postgresql.conf`. [java.util.Properties] would lose line
/// numbers, repeated keys and backslashes.
final class ConfigFile {
  private static final int BYTES_MAX = 1 << 20;
  private static final Pattern LINE =
      Pattern.compile("(?s)(?:--)?([A-Za-z][\\w.-]*)(?:\\h*[=:]\\h*|\\h+|$)(.*)");
  private static final Pattern QUOTED =
      Pattern.compile("(?s)(?:\"([^\"]*)\"|'([^']*)'|“([^”]*)”|‘([^’]*)’)\\h*(?:#.*)?");
  private static final Pattern COMMENT = Pattern.compile("(?s)(?:^|\\h)#.*");

  /// Also matches stray byte order marks, zero-width spaces and Ctrl-Z.
  private static final Pattern MARGINS =
      Pattern.compile("^[\\h\\f\\x1A\\x{FEFF}\\x{200B}]+|[\\h\\f\\x1A\\x{FEFF}\\x{200B}]+$");

  private ConfigFile() {}

  /// The settings by the names of their options, without dashes in front.
  ///
  /// @throws IllegalArgumentException with file, line and cause
  static Map<String, Setting> read(Path file) {
    Map<String, Setting> settings = new LinkedHashMap<>();
    List<String> lines = text(file).lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = trim(lines.get(i));
      String origin = file + ":" + (i + 1);
      requireUtf8(line, origin);
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      Matcher parts = LINE.matcher(line);
      if (!parts.matches()) {
        throw new IllegalArgumentException(
            origin + ": expected KEY = VALUE or a comment that begins with #");
      }
      String key = parts.group(1).toLowerCase(Locale.ROOT).replace('_', '-');
      Setting setting =
          new Setting(
              value(parts.group(2), key, origin), origin, file.toAbsolutePath().getParent());
      Setting earlier = settings.put(key, setting);
      if (earlier != null) {
        throw new IllegalArgumentException(
            "%s: %s is set twice, first at %s".formatted(origin, key, earlier.origin()));
      }
    }
    return settings;
  }

  /// Invalid bytes are harmless in a comment, but in a value they would name another file. Zero
  /// bytes are valid UTF-8, but no text has them.
  private static void requireUtf8(String line, String origin) {
    if (line.indexOf(0) >= 0 || isMisread(COMMENT.matcher(line).replaceFirst(""))) {
      throw notUtf8(origin);
    }
  }

  private static boolean isMisread(String text) {
    return text.indexOf(0xFFFD) >= 0;
  }

  private static IllegalArgumentException notUtf8(String origin) {
    return new IllegalArgumentException(origin + ": the line is not UTF-8; save the file as UTF-8");
  }

  private static String value(String text, String key, String origin) {
    String value = trim(COMMENT.matcher(text).replaceFirst(""));
    Matcher quoted = QUOTED.matcher(text);
    if (quoted.matches()) {
      for (int group = 1; group <= quoted.groupCount(); group++) {
        value = quoted.group(group) == null ? value : quoted.group(group);
      }
    } else if (value.matches("(?s)[\"'“‘].*")) {
      throw new IllegalArgumentException(
          "%s: put the whole value of %s in one pair of quotes, or in none".formatted(origin, key));
    } else if (value.endsWith(";")) {
      throw new IllegalArgumentException(origin + ": a line does not end with a semicolon");
    }
    if (value.isEmpty()) {
      throw new IllegalArgumentException(origin + ": " + key + " has no value");
    }
    // Within quotes, a # begins no comment.
    if (isMisread(value)) {
      throw notUtf8(origin);
    }
    return value;
  }

  private static String trim(String text) {
    return MARGINS.matcher(text).replaceAll("");
  }

  private static String text(Path file) {
    try (InputStream input = Files.newInputStream(file)) {
      byte[] bytes = input.readNBytes(BYTES_MAX + 1);
      if (bytes.length > BYTES_MAX) {
        throw new IllegalArgumentException(file + " is too large for a configuration file");
      }
      return new String(bytes, UTF_8);
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot read the configuration file " + file + ": " + FileFailures.reason(e), e);
    }
  }
}
