package io.massifdb.sqllogictest.everyday;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A file of queries. A statement ends with a line that ends in a semicolon.
///
/// A line `-- name: NAME` starts a query, which is the last statement before the next such line. In
/// a file without names every statement is a query, and its number is its name.
///
/// @param prologue the statements before the first name, which run once on each connection
public record QueryFile(List<String> prologue, List<NamedQuery> queries) {
  private static final Pattern NAME = Pattern.compile("(?m)^-- name: *(\\S+).*$");
  private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^[ \\t]*--.*$");
  private static final Pattern STATEMENT_END = Pattern.compile("(?m);[ \\t]*$");

  /// Copies the lists.
  public QueryFile {
    prologue = List.copyOf(prologue);
    queries = List.copyOf(queries);
  }

  /// @throws IllegalArgumentException if a name has no statement after it
  public static QueryFile parse(String text) {
    String[] parts = NAME.split(text, -1);
    List<String> first = statements(parts[0]);
    List<NamedQuery> queries = new ArrayList<>();
    if (parts.length == 1) {
      first.forEach(sql -> queries.add(new NamedQuery("" + (queries.size() + 1), List.of(), sql)));
      return new QueryFile(List.of(), queries);
    }
    Matcher name = NAME.matcher(text);
    while (name.find()) {
      List<String> own = statements(parts[queries.size() + 1]);
      if (own.isEmpty()) {
        throw new IllegalArgumentException("the query " + name.group(1) + " has no statement");
      }
      queries.add(new NamedQuery(name.group(1), own.subList(0, own.size() - 1), own.getLast()));
    }
    return new QueryFile(first, queries);
  }

  static List<String> statements(String text) {
    return STATEMENT_END
        .splitAsStream(COMMENT_LINE.matcher(text).replaceAll(""))
        .map(String::strip)
        .filter(sql -> !sql.isEmpty())
        .toList();
  }
}
