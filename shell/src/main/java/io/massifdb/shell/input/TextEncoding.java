package io.massifdb.shell.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.system.ProcessText;
import io.massifdb.shell.system.ShellException;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The encoding of scripts, data files and output. The connection itself always speaks UTF-8.
///
/// @param name as PostgreSQL spells it
/// @param option what states this encoding, for messages; empty where none can be stated
public record TextEncoding(String name, Charset charset, String option) {
  public static final String SHELL_OPTION = "--encoding";
  public static final String COPY_OPTION = "the COPY option ENCODING";
  public static final TextEncoding DEFAULT = new TextEncoding("UTF8", UTF_8, SHELL_OPTION);

  private static final Map<String, String> JAVA_NAMES =
      Map.ofEntries(
          Map.entry("LATIN5", "ISO-8859-9"),
          Map.entry("LATIN7", "ISO-8859-13"),
          Map.entry("LATIN9", "ISO-8859-15"),
          Map.entry("LATIN10", "ISO-8859-16"),
          Map.entry("WIN866", "IBM866"),
          Map.entry("WIN874", "x-windows-874"),
          Map.entry("KOI8R", "KOI8-R"),
          Map.entry("KOI8U", "KOI8-U"),
          // Without a byte order mark, it takes the order that Windows writes.
          Map.entry("UTF16", "x-UTF-16LE-BOM"),
          Map.entry("SJIS", "windows-31j"),
          Map.entry("UHC", "x-windows-949"));

  /// Takes PostgreSQL's names and Java's.
  public static TextEncoding of(String given, String option) throws ShellException {
    String name = given.toUpperCase(Locale.ROOT).replaceAll("[-_]", "");
    if (Set.of("UTF8", "UNICODE", "SQLASCII", "DEFAULT").contains(name)) {
      return DEFAULT.statedBy(option);
    }
    if (name.equals("AUTO")) {
      return of(ProcessText.terminalEncoding().name(), option);
    }
    String javaName =
        JAVA_NAMES.getOrDefault(
            name,
            name.replaceFirst("^WIN(?:DOWS)?(\\d+)$", "windows-$1")
                .replaceFirst("^ISO8859", "ISO-8859-")
                .replaceFirst("^UTF(16|32)", "UTF-$1"));
    Charset charset = Charset.forName(javaName, Charset.forName(given, null));
    if (charset == null || !charset.canEncode()) {
      throw new ShellException("unknown encoding \"" + given + "\"; try UTF8, LATIN1 or WIN1252");
    }
    return new TextEncoding(name, charset, option);
  }

  public TextEncoding statedBy(String other) {
    return new TextEncoding(name, charset, other);
  }

  /// Whether even a line end takes several bytes, as in UTF-16 and UTF-32.
  boolean wide() {
    return "\n".getBytes(charset).length > 1;
  }

  /// The encoding of output, which terminals and other programs could not read if it were wide.
  public Charset outputCharset() {
    return wide() ? UTF_8 : charset;
  }

  /// What to do about a file that is not in this encoding.
  String remedy() {
    if (option.isEmpty()) {
      return "save the file as UTF-8";
    }
    return "name the file's encoding with "
        + option
        + (charset.equals(UTF_8) ? ", such as WIN1252 or UTF16, or save it as UTF-8" : "");
  }
}
