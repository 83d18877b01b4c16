package io.massifdb.shell.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.shell.system.ProcessText;
import io.massifdb.shell.system.ShellException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// The encoding of scripts, data files and output. The connection itself always speaks UTF-8.
///
/// @param name as PostgreSQL spells it
/// @param certain a script has named it, as a dump does; it is then not doubted
public record TextEncoding(String name, Charset charset, boolean certain) {
  public static final TextEncoding DEFAULT = new TextEncoding("UTF8", UTF_8, false);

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
          Map.entry("SJIS", "windows-31j"),
          Map.entry("UHC", "x-windows-949"));

  /// Takes PostgreSQL's names and Java's.
  public static TextEncoding of(String given, boolean certain) throws ShellException {
    String name = given.toUpperCase(Locale.ROOT).replaceAll("[-_]", "");
    if (Set.of("UTF8", "UNICODE", "SQLASCII", "DEFAULT").contains(name)) {
      return DEFAULT;
    }
    if (name.equals("AUTO")) {
      return of(ProcessText.terminalEncoding().name(), certain);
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
    if (!Arrays.equals("a\n".getBytes(charset), "a\n".getBytes(UTF_8))) {
      throw new ShellException(
          "the encoding "
              + given
              + " cannot be named; UTF-16 and UTF-32 are recognised without that");
    }
    return new TextEncoding(name, charset, certain);
  }
}
