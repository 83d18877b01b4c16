package io.massifdb.sqllogictest.everyday;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads an application's queries from the English text log that PostgreSQL writes with
/// `log_statement = all`, whatever its `log_line_prefix`.
public final class QueryLog {
  private static final String STRING = "'[^']*+(?:''[^']*+)*+'";
  private static final Pattern QUERY =
      Pattern.compile(
          "(?s)[^\\n]*?LOG:  (?:statement|execute (?!fetch from )[^:]*): "
              + "((?:[\\s(]|/\\*.*?\\*/)*+(?i:SELECT|WITH|INSERT|UPDATE|DELETE|MERGE)\\b.*?);?\\s*");
  private static final Pattern PARAMETERS = Pattern.compile("[^\\n]*?DETAIL:  parameters: ");
  private static final Pattern PARAMETER = Pattern.compile("(\\$\\d+) = (NULL|" + STRING + ")");
  private static final Pattern VALUE = Pattern.compile(STRING + "|(?<!\\w)\\$?\\d+");
  private static final Pattern FURTHER_VALUES = Pattern.compile("(?<=\\?)(?:\\s*,\\s*\\?)++");

  private QueryLog() {}

  /// The queries and changes, with the values of their parameters as literals. Of those that differ
  /// only in values, the first stands for all. A query's name is the number of its line.
  public static QueryFile parse(String log) {
    Map<String, NamedQuery> byShape = new LinkedHashMap<>();
    List<Message> messages = messages(log);
    for (int i = 0; i < messages.size(); i++) {
      Matcher query = QUERY.matcher(messages.get(i).text());
      if (query.matches()) {
        String next = i + 1 < messages.size() ? messages.get(i + 1).text() : "";
        String name = Integer.toString(messages.get(i).line());
        byShape.computeIfAbsent(
            shape(query.group(1)),
            _ -> new NamedQuery(name, List.of(), withValues(query.group(1), next)));
      }
    }
    return new QueryFile(List.of(), List.copyOf(byShape.values()));
  }

  private record Message(int line, String text) {}

  /// PostgreSQL starts the further lines of a message with a tab.
  private static List<Message> messages(String log) {
    List<Message> messages = new ArrayList<>();
    int line = 1;
    for (String text : log.split("\n(?!\t)")) {
      messages.add(new Message(line, text.replace("\n\t", "\n")));
      line += 1 + (int) text.chars().filter(it -> it == '\n').count();
    }
    return messages;
  }

  private static String shape(String sql) {
    return FURTHER_VALUES.matcher(VALUE.matcher(sql).replaceAll("?")).replaceAll("");
  }

  private static String withValues(String sql, String nextMessage) {
    Map<String, String> values = new HashMap<>();
    if (PARAMETERS.matcher(nextMessage).lookingAt()) {
      PARAMETER.matcher(nextMessage).results().forEach(it -> values.put(it.group(1), it.group(2)));
    }
    return VALUE
        .matcher(sql)
        .replaceAll(it -> Matcher.quoteReplacement(values.getOrDefault(it.group(), it.group())));
  }
}
