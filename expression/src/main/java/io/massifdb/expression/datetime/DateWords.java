package io.massifdb.expression.datetime;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The English words in dates and times.
public final class DateWords {
  public static final List<String> MONTHS =
      List.of(
          "January February March April May June July August September October November December"
              .split(" "));
  public static final List<String> WEEKDAYS =
      List.of("Sunday Monday Tuesday Wednesday Thursday Friday Saturday".split(" "));
  public static final List<String> ROMAN_MONTHS =
      List.of("I II III IV V VI VII VIII IX X XI XII".split(" "));

  /// Each says what the number after it is, as in `J2460000` and `T101500`.
  public static final Set<String> LABELS =
      Set.of("y", "m", "d", "h", "mm", "s", "j", "jd", "julian", "t");

  private static final Set<String> OTHERS =
      Set.of(
          "ad allballs am at bc dst epoch infinity now on pm today tomorrow yesterday".split(" "));

  private DateWords() {}

  /// The number of the month that a word in lower case names; 0 when it names none.
  public static int month(String word) {
    return word.equals("sept") ? 9 : indexOf(word, MONTHS) + 1;
  }

  public static boolean isWeekday(String word) {
    return indexOf(word, WEEKDAYS) >= 0 || Set.of("tues", "weds", "thur", "thurs").contains(word);
  }

  static boolean isKeyword(String word) {
    return LABELS.contains(word) || OTHERS.contains(word) || month(word) != 0 || isWeekday(word);
  }

  private static int indexOf(String word, List<String> names) {
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i).toLowerCase(Locale.ROOT);
      if (word.length() == 3 ? name.startsWith(word) : name.equals(word)) {
        return i;
      }
    }
    return -1;
  }
}
