package io.massifdb.sqltests.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Seeded mutations of valid input, and the faults that they caused. `-Dmassif.fuzz.seed` chooses
/// other cases and `-Dmassif.fuzz.scale` multiplies their number. Each character of a string stands
/// for one byte.
public final class Fuzzer {
  private static final long SEED = Long.getLong("massif.fuzz.seed", 1);
  private static final int SCALE = Integer.getInteger("massif.fuzz.scale", 1);
  private static final Pattern TOKEN = Pattern.compile("'[^']*'|\\w+|::|[<>=!|&~@#-]+|\\S");
  private static final int[] EDGES = {
    0, 1, -1, -2, 0x7fff, 0x8000, 0xffff, 1 << 24, Integer.MAX_VALUE, Integer.MIN_VALUE
  };
  private static final List<String> TEXTS =
      List.of(
          ("0 -1 00 60 99999 2147483647 2147483648 -2147483648 9223372036854775807"
                  + " -9223372036854775808 99999999999999999999 e999999999 e-999999999 e2147483648"
                  + " . , : - + / \\ \" ' { } [ ] ( ) = \t \n \\u \\u0000 \\ud800 \\x NaN infinity"
                  + " null \u00c3\u00a9 \u00d9\u00a3 \u00f0\u009f\u0098\u0080")
              .split(" "));

  private final Random random = new Random(SEED);
  private final Map<String, String> faults = new TreeMap<>();

  public int cases(int usual) {
    return usual * SCALE;
  }

  public int below(int bound) {
    return random.nextInt(bound);
  }

  public <T> T pick(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  /// Changes, cuts or repeats bytes, or overwrites them with an extreme length.
  public String bytes(String valid) {
    StringBuilder bytes = new StringBuilder(valid);
    do {
      int from = below(bytes.length() + 1);
      int to = Math.min(bytes.length(), from + 1 + below(4));
      String edge = ByteClient.int32(EDGES[below(EDGES.length)]);
      switch (below(7)) {
        case 0, 1 -> bytes.replace(from, from + 1, String.valueOf((char) below(256)));
        case 2 -> bytes.delete(from, to);
        case 3 -> bytes.insert(from, bytes.substring(from, to));
        case 4 -> bytes.replace(from, from + 2, edge.substring(2));
        case 5 -> bytes.replace(from & ~3, (from & ~3) + 4, edge);
        default -> bytes.setLength(from);
      }
    } while (below(3) == 0);
    return bytes.toString();
  }

  /// Puts extreme numbers and punctuation into the text of a value.
  String text(String valid) {
    StringBuilder text = new StringBuilder(valid);
    do {
      int from = below(text.length() + 1);
      int to = Math.min(text.length(), from + below(4));
      switch (below(6)) {
        case 0 -> text.delete(from, to);
        case 1 -> text.setLength(from);
        case 2 -> text.insert(from, text.substring(from, to).repeat(1 + below(40)));
        default -> text.replace(from, to, pick(TEXTS));
      }
    } while (below(3) == 0);
    return text.toString();
  }

  static List<String> tokens(String sql) {
    return TOKEN.matcher(sql).results().map(MatchResult::group).toList();
  }

  /// Drops, repeats or swaps tokens, or puts in others.
  String sql(String valid, List<String> words) {
    List<String> tokens = new ArrayList<>(tokens(valid));
    do {
      int at = below(tokens.size());
      String token = tokens.get(at);
      switch (below(8)) {
        case 0 -> tokens.set(at, "");
        case 1 -> tokens.subList(at + 1, Math.min(tokens.size(), at + 2 + below(6))).clear();
        case 2 -> tokens.add(at, pick(words));
        case 3 -> tokens.set(at, pick(tokens));
        case 4 -> tokens.set(at, token.startsWith("'") ? "'" + text(inner(token)) + "'" : "NULL");
        case 5 -> tokens.set(at, pick(TEXTS.subList(0, 11)));
        default -> tokens.set(at, pick(words));
      }
    } while (below(4) == 0);
    return String.join(" ", tokens);
  }

  private static String inner(String literal) {
    return literal.replace("'", "");
  }

  /// Notes an internal error, exhausted memory, a timeout and a lost connection.
  void check(String input, ByteClient.Answer answer) {
    checkError(input, answer);
    if (answer.status() == 0) {
      fault("the connection ended: " + answer.error(), input);
    }
  }

  void checkError(String input, ByteClient.Answer answer) {
    if (answer.state().startsWith("XX")
        || answer.state().equals("53200")
        || answer.field('M').contains("statement timeout")) {
      fault(answer.state() + " " + answer.field('M'), input);
    }
  }

  /// Keeps the shortest input for each kind of fault.
  public void fault(String what, String input) {
    faults.merge(printable(what), printable(input), (a, b) -> a.length() <= b.length() ? a : b);
  }

  private static String printable(String bytes) {
    StringBuilder text = new StringBuilder();
    bytes
        .chars()
        .limit(400)
        .forEach(
            c -> text.append(c >= ' ' && c < 127 ? Character.toString(c) : "<%02x>".formatted(c)));
    return text.toString();
  }

  public void assertNoFaults() {
    StringBuilder report = new StringBuilder();
    faults.forEach((what, input) -> report.append("\n" + what + "\n    on: " + input));
    assertThat(faults.size()).as("faults of seed %d:%s%n", SEED, report).isZero();
  }
}
