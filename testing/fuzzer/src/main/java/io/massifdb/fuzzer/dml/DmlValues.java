package io.massifdb.fuzzer.dml;

import io.massifdb.fuzzer.cases.Choices;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Values and conditions for generated DML. Most are taken from the tables' rows, so that
/// statements hit rows and collide. A fresh key comes from a block of 100 numbers that no row has
/// ever used.
final class DmlValues {
  private static final int BLOCK = 100;
  private static final int BLOCKS_PER_CASE = 100;

  private final Choices choices;
  private final DmlContents contents;
  private int lastBlock;

  /// @param number of the case in its batch
  DmlValues(Choices choices, DmlContents contents, int number) {
    this.choices = choices;
    this.contents = contents;
    this.lastBlock = number * BLOCKS_PER_CASE;
  }

  String fresh(String column) {
    int number = ++lastBlock * BLOCK + choices.below(BLOCK);
    return column.equals("s") ? "'k" + number + "'" : Integer.toString(number);
  }

  /// Computes fresh keys from old ones. Rows may collide with each other, but not with old keys.
  String shifted(String column, String alias) {
    int start = ++lastBlock * BLOCK;
    String old = alias + "." + column;
    return column.equals("s")
        ? "coalesce(right(%s, 3), '') || '.%d'".formatted(old, start)
        : "coalesce(%s, 0) %% %d + %d".formatted(old, BLOCK, start);
  }

  /// A value that a row has, if there is one.
  String present(DmlTable table, String column) {
    List<String> values = contents.values(table, column);
    return values.isEmpty() ? small(column) : choices.of(values);
  }

  /// A constant for a column. It violates a constraint now and then.
  String constant(DmlTable table, String column) {
    DmlTable parent = table.parent();
    return switch (column) {
      case "flag" -> choices.any("true", "true", "false", "NULL");
      case "v" -> choices.percent(4) ? choices.any("NULL", "12") : small(column);
      case "ref" -> parent == null ? small(column) : reference(parent, table.parentColumn());
      case "up" -> choices.percent(40) ? "NULL" : reference(table, "id");
      default -> key(table, column);
    };
  }

  /// A constant that violates nothing.
  String valid(DmlTable table, String column) {
    DmlTable parent = table.parent();
    return switch (column) {
      case "flag" -> choices.any("true", "false");
      case "v" -> small(column);
      case "ref" -> parent == null ? small(column) : presentOrNull(parent, table.parentColumn());
      case "up" -> presentOrNull(table, "id");
      default -> fresh(column);
    };
  }

  private String presentOrNull(DmlTable table, String column) {
    return contents.values(table, column).isEmpty() ? "NULL" : present(table, column);
  }

  private String reference(DmlTable table, String column) {
    return choices.percent(8) ? choices.any("NULL", small(column)) : presentOrNull(table, column);
  }

  private String key(DmlTable table, String column) {
    int kind = choices.below(100);
    if (kind < 8) {
      String value = present(table, column);
      return choices.percent(50) ? value : value.toUpperCase(Locale.ROOT);
    }
    if (kind < 14 && !column.equals("id")) {
      return "NULL";
    }
    return kind < 45 ? small(column) : fresh(column);
  }

  private String small(String column) {
    int number = choices.below(10);
    return column.equals("s") ? "'" + choices.any("k", "K") + number + "'" : "" + number;
  }

  /// A condition that few rows meet. It prefers the row with the id `focus`.
  String condition(DmlTable table, String alias, String focus) {
    String at = alias + ".";
    return switch (choices.below(12)) {
      case 0, 1, 2 -> at + "id = " + focus;
      case 3, 4, 5 ->
          "%sid IN (%s, %s, %s)".formatted(at, focus, present(table, "id"), present(table, "id"));
      case 6 -> at + "u = " + present(table, "u");
      case 7 -> "lower(%ss) = lower(%s) AND %sflag".formatted(at, present(table, "s"), at);
      case 8 -> at + "ref = " + present(table, "ref");
      case 9 -> "%sk >= %s AND %sv > 3".formatted(at, present(table, "k"), at);
      case 10 -> at + "v " + choices.any("= ", "< ") + present(table, "v");
      default -> at + "id % 3 = " + choices.below(3);
    };
  }

  /// One to `most` of the columns.
  List<String> some(List<String> columns, int most) {
    List<String> left = new ArrayList<>(columns);
    List<String> chosen = new ArrayList<>();
    for (int i = choices.between(1, most); i > 0 && !left.isEmpty(); i--) {
      chosen.add(left.remove(choices.below(left.size())));
    }
    return chosen;
  }
}
