package io.massifdb.shell.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Arguments and environment variables as the user wrote them. The JVM decodes both by the locale
/// and puts U+FFFD for each byte that does not fit, which under `LC_ALL=C` is all but ASCII. Linux
/// keeps the bytes, and they are read again as UTF-8.
public final class ProcessText {
  /// A decoder substitutes this character for invalid bytes.
  public static final char REPLACEMENT = '\uFFFD';

  static final Charset LOCALE =
      Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), UTF_8);

  private ProcessText() {}

  /// The encoding of the terminal: that of the locale, or UTF-8 where the locale names none.
  public static Charset terminalEncoding() {
    return LOCALE.equals(StandardCharsets.US_ASCII) ? UTF_8 : LOCALE;
  }

  /// Repairs arguments that stem from this process's command line, or refuses them.
  public static List<String> arguments(List<String> decoded) throws ShellException {
    if (decoded.stream().noneMatch(ProcessText::isDamaged)) {
      return decoded;
    }
    Iterator<byte[]> originals = entries("/proc/self/cmdline").iterator();
    List<String> repaired = new ArrayList<>();
    for (String argument : decoded) {
      String text = isDamaged(argument) ? nextOriginal(argument, originals) : argument;
      if (text == null) {
        throw new ShellException(
            "argument "
                + (repaired.size() + 1)
                + " is not valid UTF-8; use a UTF-8 locale, or put"
                + " the text into a file and name its encoding with --encoding");
      }
      repaired.add(text);
    }
    return repaired;
  }

  private static @Nullable String nextOriginal(String argument, Iterator<byte[]> originals) {
    while (originals.hasNext()) {
      byte[] bytes = originals.next();
      String seen = new String(bytes, LOCALE);
      // A program that starts the shell may have cut an option's name off.
      if (seen.endsWith(argument)) {
        String text = strictly(bytes);
        return text == null ? null : text.substring(seen.length() - argument.length());
      }
    }
    return null;
  }

  /// The environment; a value that is not UTF-8 either keeps its U+FFFD.
  public static Map<String, String> environment() {
    Map<String, String> environment = new HashMap<>(System.getenv());
    if (environment.values().stream().anyMatch(ProcessText::isDamaged)) {
      for (byte[] entry : entries("/proc/self/environ")) {
        String text = strictly(entry);
        int equals = text == null ? -1 : text.indexOf('=');
        if (text != null && equals > 0) {
          environment.put(text.substring(0, equals), text.substring(equals + 1));
        }
      }
    }
    return environment;
  }

  public static boolean isDamaged(String text) {
    return text.indexOf(REPLACEMENT) >= 0;
  }

  /// Null when the bytes are not UTF-8.
  public static @Nullable String strictly(byte[] bytes) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return null;
    }
  }

  private static List<byte[]> entries(String file) {
    try {
      return Stream.of(Files.readString(Path.of(file), ISO_8859_1).split("\0"))
          .map(entry -> entry.getBytes(ISO_8859_1))
          .toList();
    } catch (IOException e) {
      return List.of(); // Not Linux: what is damaged is refused.
    }
  }
}
