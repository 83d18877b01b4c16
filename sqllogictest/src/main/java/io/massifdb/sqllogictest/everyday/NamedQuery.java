package io.massifdb.sqllogictest.everyday;

import java.util.List;
import java.util.regex.Pattern;

/// A query of a [QueryFile]. It is meant to run in a transaction that is rolled back.
///
/// @param setUp the statements that run before it in that transaction, such as `SET LOCAL`
public record NamedQuery(String name, List<String> setUp, String sql) {
  private static final Pattern QUOTED = Pattern.compile("'[^']*'|\"[^\"]*\"");
  private static final Pattern INNERMOST_PARENTHESES = Pattern.compile("\\([^()]*\\)");
  private static final Pattern ORDER_BY = Pattern.compile("(?i)\\bORDER\\s+BY\\b");

  /// Copies the list.
  public NamedQuery {
    setUp = List.copyOf(setUp);
  }

  /// Whether the outermost query has an ORDER BY, so that the order of its rows is promised.
  public boolean isOrdered() {
    String outer = QUOTED.matcher(sql).replaceAll(" ");
    while (INNERMOST_PARENTHESES.matcher(outer).find()) {
      outer = INNERMOST_PARENTHESES.matcher(outer).replaceAll(" ");
    }
    return ORDER_BY.matcher(outer).find();
  }
}
