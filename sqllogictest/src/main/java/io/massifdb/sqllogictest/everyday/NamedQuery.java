package io.massifdb.sqllogictest.everyday;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A query of a [QueryFile]. It is meant to run in a transaction that is rolled back.
///
/// @param setUp the statements that run before it in that transaction, such as `SET LOCAL`
public record NamedQuery(String name, List<String> setUp, String sql) {
  private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"");
  private static final Pattern INNERMOST_PARENTHESES = Pattern.compile("\\([^()]*\\)");
  private static final Pattern ORDER_BY = Pattern.compile("(?i)\\bORDER\\s+BY\\b");
  private static final Pattern AFTER_ORDER_BY =
      Pattern.compile("(?i)\\b(LIMIT|OFFSET|FETCH|FOR\\s+(UPDATE|SHARE|NO|KEY))\\b");

  /// Copies the list.
  public NamedQuery {
    setUp = List.copyOf(setUp);
  }

  /// Whether the outermost query has an ORDER BY, so that the order of its rows is promised.
  public boolean isOrdered() {
    return ORDER_BY.matcher(outermost()).find();
  }

  /// The query with its result's columns as the last sort keys, so that it has only one answer.
  public String withTiesBroken(int columns, boolean descending) {
    String keys =
        IntStream.rangeClosed(1, columns)
            .mapToObj(column -> column + (descending ? " DESC" : ""))
            .collect(Collectors.joining(", "));
    Matcher after = AFTER_ORDER_BY.matcher(outermost());
    int end = after.find() ? after.start() : sql.length();
    return sql.substring(0, end)
        + (isOrdered() ? "\n, " : "\nORDER BY ")
        + keys
        + " "
        + sql.substring(end);
  }

  /// The text with blanks in place of all that is quoted or in parentheses.
  private String outermost() {
    String outer = blanked(QUOTED, sql);
    while (INNERMOST_PARENTHESES.matcher(outer).find()) {
      outer = blanked(INNERMOST_PARENTHESES, outer);
    }
    return outer;
  }

  private static String blanked(Pattern part, String text) {
    return part.matcher(text).replaceAll(it -> " ".repeat(it.group().length()));
  }
}
