package io.massifdb.expression.datatype.money;

import java.util.List;

/// `cash_words`: an amount in English, with PostgreSQL's blanks and its use of "and".
final class MoneyWords {
  private static final List<String> SMALL =
      List.of(
          ("zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen"
                  + " fifteen sixteen seventeen eighteen nineteen")
              .split(" "));
  private static final List<String> TENS =
      List.of("twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety");
  private static final List<String> POWERS =
      List.of("", " thousand ", " million ", " billion ", " trillion ", " quadrillion ");

  private MoneyWords() {}

  static String of(long amount) {
    long dollars = Math.abs(amount / 100);
    int cents = (int) Math.abs(amount % 100);
    StringBuilder text = new StringBuilder(dollars == 0 ? "zero" : "");
    long rest = dollars;
    for (String power : POWERS) {
      if (rest % 1000 != 0) {
        text.insert(0, belowThousand((int) (rest % 1000)) + power);
      }
      rest /= 1000;
    }
    text.insert(0, amount < 0 ? "minus " : "")
        .append(dollars == 1 ? " dollar and " : " dollars and ")
        .append(belowThousand(cents))
        .append(cents == 1 ? " cent" : " cents");
    text.setCharAt(0, Character.toUpperCase(text.charAt(0)));
    return text.toString();
  }

  private static String belowThousand(int number) {
    int rest = number % 100;
    if (number >= 100) {
      return SMALL.get(number / 100)
          + " hundred"
          + (rest == 0 ? "" : (rest < 20 ? " and " : " ") + belowThousand(rest));
    }
    return number < 20
        ? SMALL.get(number)
        : TENS.get(number / 10 - 2) + (number % 10 == 0 ? "" : " " + SMALL.get(number % 10));
  }
}
