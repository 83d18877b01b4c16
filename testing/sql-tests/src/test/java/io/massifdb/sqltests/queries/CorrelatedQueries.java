package io.massifdb.sqltests.queries;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Nested queries over tables t, u and v of two integers a and b. With one type and few values, a
/// column that is taken for another or a lost NULL changes the answer.
final class CorrelatedQueries {
  private final SplittableRandom random;
  private int aliases;

  CorrelatedQueries(long seed) {
    this.random = new SplittableRandom(seed);
  }

  String next() {
    String query;
    do {
      aliases = 0;
      query = select(List.of(), 2, 2, false);
    } while (aliases < 2 || aliases > 5);
    return query;
  }

  private String select(List<String> outer, int depth, int width, boolean oneRow) {
    List<String> own = new ArrayList<>();
    String rest = " FROM " + item(own, outer, depth);
    if (random.nextInt(3) == 0) {
      rest +=
          pick(" JOIN ", " LEFT JOIN ")
              + item(own, outer, depth)
              + " ON "
              + condition(own.subList(1, 2), own.subList(0, 1), depth);
    }
    rest += " WHERE " + condition(own, outer, depth);
    String second = width == 1 ? "" : ", " + aggregate(own);
    String having =
        outer.isEmpty() ? "" : pick("", "", " HAVING " + aggregate(own) + " = " + column(outer));
    String plain = value(own, depth) + (width == 1 ? "" : ", " + column(both(own, outer))) + rest;
    return "SELECT "
        + switch (random.nextInt(oneRow ? 3 : 8)) {
          case 0, 1 -> aggregate(own) + second + rest + having;
          case 2 -> plain + (width == 1 ? " ORDER BY 1" : " ORDER BY 1, 2") + " LIMIT 1";
          case 3 -> column(own) + second + rest + " GROUP BY 1" + having;
          case 4 -> "DISTINCT " + plain;
          default -> plain;
        };
  }

  /// Adds its alias to `own`.
  private String item(List<String> own, List<String> outer, int depth) {
    String rows =
        depth > 0 && random.nextInt(3) == 0
            ? (own.isEmpty() ? "(" : "LATERAL (")
                + select(both(own, outer), depth - 1, 2, false)
                + ")"
            : pick("t", "u", "v");
    own.add("x" + ++aliases);
    return rows + " " + own.getLast() + " (a, b)";
  }

  private String condition(List<String> own, List<String> outer, int depth) {
    List<String> all = both(own, outer);
    return switch (random.nextInt(depth > 0 ? 0 : 2, 7)) {
      case 0 -> pick("", "NOT ") + "EXISTS (" + select(all, depth - 1, 1, false) + ")";
      case 1 ->
          column(all)
              + pick(" IN (", " NOT IN (", " > ALL (", " < ANY (")
              + select(all, depth - 1, 1, false)
              + ")";
      case 2 ->
          "("
              + condition(own, outer, depth)
              + pick(" AND ", " OR ")
              + condition(own, outer, 0)
              + ")";
      default ->
          value(own, depth)
              + pick(" = ", " = ", " = ", " < ", " <> ", " IS NOT DISTINCT FROM ")
              + column(outer.isEmpty() ? own : outer);
    };
  }

  private String value(List<String> own, int depth) {
    String column = column(own);
    return depth > 0 && random.nextInt(4) == 0
        ? "(" + select(own, depth - 1, 1, true) + ")"
        : pick(column, column, column, column + " + 1", "coalesce(" + column + ", 1)");
  }

  private String aggregate(List<String> own) {
    return pick("count(", "sum(", "max(", "bit_or(") + column(own) + ")";
  }

  private String column(List<String> tables) {
    return tables.get(random.nextInt(tables.size())) + pick(".a", ".b");
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private static List<String> both(List<String> own, List<String> outer) {
    return Stream.concat(own.stream(), outer.stream()).toList();
  }
}
