package io.massifdb.benchmarks.tpcc;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/// Random values by the rules of clauses 2.1.6 and 4.3.2. For one thread.
final class Inputs {
  private static final List<String> SYLLABLES =
      List.of("BAR", "OUGHT", "ABLE", "PRI", "PRES", "ESE", "ANTI", "CALLY", "ATION", "EING");
  private static final String DIGITS = "0123456789";
  private static final String LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  private static final String ALPHANUMERIC = DIGITS + LETTERS + "abcdefghijklmnopqrstuvwxyz";

  // The constants C of NURand. Those for names differ by 65 to 119, but not 96 or 112.
  private static final int C_NAME_AT_LOAD = 157;
  private static final int C_NAME = 223;
  private static final int C_CUSTOMER = 259;
  private static final int C_ITEM = 7911;

  private final Scale scale;
  private final RandomGenerator random;

  Inputs(Scale scale, RandomGenerator random) {
    this.scale = scale;
    this.random = random;
  }

  int between(int least, int most) {
    return random.nextInt(least, most + 1);
  }

  boolean percent(int chance) {
    return between(1, 100) <= chance;
  }

  BigDecimal decimal(int leastUnscaled, int mostUnscaled, int digits) {
    return BigDecimal.valueOf(between(leastUnscaled, mostUnscaled), digits);
  }

  int district() {
    return between(1, Scale.DISTRICTS);
  }

  /// Another warehouse in so many percent of the cases, if there is one.
  int warehouse(int home, int remotePercent) {
    if (scale.warehouses() == 1 || !percent(remotePercent)) {
      return home;
    }
    int other = between(1, scale.warehouses() - 1);
    return other < home ? other : other + 1;
  }

  int customer() {
    return nonUniform(1023, C_CUSTOMER, 1, scale.customers());
  }

  int item() {
    return nonUniform(8191, C_ITEM, 1, scale.items());
  }

  int unusedItem() {
    return scale.items() + 1;
  }

  String lastName() {
    return name(nonUniform(255, C_NAME, 0, scale.names() - 1));
  }

  String lastNameAtLoad(int customer) {
    return name(
        customer <= scale.names()
            ? customer - 1
            : nonUniform(255, C_NAME_AT_LOAD, 0, scale.names() - 1));
  }

  private static String name(int number) {
    return SYLLABLES.get(number / 100)
        + SYLLABLES.get(number / 10 % 10)
        + SYLLABLES.get(number % 10);
  }

  private int nonUniform(int a, int c, int least, int most) {
    return ((between(0, a) | between(least, most)) + c) % (most - least + 1) + least;
  }

  String text(int shortest, int longest) {
    return of(ALPHANUMERIC, between(shortest, longest));
  }

  String digits(int length) {
    return of(DIGITS, length);
  }

  String state() {
    return of(LETTERS, 2);
  }

  String zip() {
    return digits(4) + "11111";
  }

  /// Returns the data of an item or its stock; one in ten contains ORIGINAL.
  String data() {
    String text = text(26, 50);
    if (!percent(10)) {
      return text;
    }
    int at = between(0, text.length() - 8);
    return text.substring(0, at) + "ORIGINAL" + text.substring(at + 8);
  }

  private String of(String alphabet, int length) {
    char[] text = new char[length];
    for (int i = 0; i < length; i++) {
      text[i] = alphabet.charAt(random.nextInt(alphabet.length()));
    }
    return new String(text);
  }

  void shuffle(List<?> list) {
    Collections.shuffle(list, random);
  }

  /// Negative exponential, cut off at ten times the mean (clause 5.2.5.4).
  Duration thinkTime(Duration mean) {
    return Duration.ofNanos((long) (Math.min(10, random.nextExponential()) * mean.toNanos()));
  }
}
