package io.massifdb.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Prints whole lines, which read alike on a terminal and in a log.
public final class Output {
  /// How often a step that takes long says how far it is.
  static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

  private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

  private final PrintWriter writer;

  public Output(OutputStream stream) {
    writer = new PrintWriter(new OutputStreamWriter(stream, UTF_8), true);
  }

  /// Control characters are spelled out, so that no name can begin a line or steer the terminal.
  public void line(String text) {
    writer.println(
        CONTROL
            .matcher(text)
            .replaceAll(found -> Matcher.quoteReplacement(spelled(found.group().charAt(0)))));
  }

  private static String spelled(char control) {
    return control == '\n' ? "\\n" : String.format(Locale.ROOT, "\\x%02x", (int) control);
  }

  public static String count(long number, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
  }
}
