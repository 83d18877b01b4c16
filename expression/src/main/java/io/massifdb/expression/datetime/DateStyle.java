package io.massifdb.expression.datetime;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The `DateStyle` setting: how dates are written, and which field comes first in `1/2/03`.
public record DateStyle(Form form, Order order) {
  public static final DateStyle DEFAULT = new DateStyle(Form.ISO, Order.MDY);

  /// January 2 is written `2003-01-02`, `01/02/2003`, `01-02-2003` and `02.01.2003` respectively.
  public enum Form {
    ISO("ISO"),
    SQL("SQL"),
    POSTGRES("Postgres"),
    GERMAN("German");

    private final String shown;

    Form(String shown) {
      this.shown = shown;
    }
  }

  public enum Order {
    MDY,
    DMY,
    YMD
  }

  /// Applies the words of a SET to this style. Returns null if one is unknown.
  public @Nullable DateStyle with(String words) {
    Set<Form> forms = EnumSet.noneOf(Form.class);
    Set<Order> orders = EnumSet.noneOf(Order.class);
    for (String word : words.toUpperCase(Locale.ROOT).split(",", -1)) {
      switch (word.strip()) {
        case "ISO", "SQL", "POSTGRES", "GERMAN" -> forms.add(Form.valueOf(word.strip()));
        case "POSTGRESQL" -> forms.add(Form.POSTGRES);
        case "MDY", "US", "NONEURO", "NONEUROPEAN" -> orders.add(Order.MDY);
        case "DMY", "EURO", "EUROPEAN" -> orders.add(Order.DMY);
        case "YMD" -> orders.add(Order.YMD);
        case "" -> {}
        default -> {
          return null;
        }
      }
    }
    if (forms.size() > 1 || orders.size() > 1) {
      return null;
    }
    Order implied = forms.contains(Form.GERMAN) ? Order.DMY : order;
    return new DateStyle(
        forms.stream().findAny().orElse(form), orders.stream().findAny().orElse(implied));
  }

  /// Formats the style as SHOW does.
  @Override
  public String toString() {
    return form.shown + ", " + order;
  }

  /// Without the era.
  public String date(LocalDate date) {
    String day = DateTimeFormat.padded(date.getDayOfMonth(), 2);
    String month = DateTimeFormat.padded(date.getMonthValue(), 2);
    return switch (form) {
      case ISO -> year(date) + "-" + month + "-" + day;
      case SQL -> inOrder(day, month, "/") + "/" + year(date);
      case POSTGRES -> inOrder(day, month, "-") + "-" + year(date);
      case GERMAN -> day + "." + month + "." + year(date);
    };
  }

  /// Without zone and era.
  public String timestamp(LocalDateTime local) {
    LocalDate date = local.toLocalDate();
    String time = DateTimeFormat.formatTime(local.toLocalTime().toNanoOfDay() / 1000);
    if (form != Form.POSTGRES) {
      return date(date) + " " + time;
    }
    String day = DateTimeFormat.padded(date.getDayOfMonth(), 2);
    return String.join(
        " ",
        shortName(date.getDayOfWeek()),
        inOrder(day, shortName(date.getMonth()), " "),
        time,
        year(date));
  }

  private String inOrder(String day, String month, String between) {
    return order == Order.DMY ? day + between + month : month + between + day;
  }

  private static String year(LocalDate date) {
    return DateTimeFormat.padded(date.getYear() <= 0 ? 1 - date.getYear() : date.getYear(), 4);
  }

  private static String shortName(Enum<?> dayOrMonth) {
    String name = dayOrMonth.name();
    return name.charAt(0) + name.substring(1, 3).toLowerCase(Locale.ROOT);
  }
}
