package io.massifdb.distribution.licenses;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// Legal texts with the jars to which they apply. A text that many jars carry is printed once.
final class SharedTexts {
  private static final String RULE = "=".repeat(80);

  /// The key is the text without white space, in which copies often differ.
  private final Map<String, Text> texts = new LinkedHashMap<>();

  private record Text(String content, Set<String> headings) {}

  void add(String heading, String text) {
    texts
        .computeIfAbsent(text.replaceAll("\\s", ""), _ -> new Text(text, new LinkedHashSet<>()))
        .headings()
        .add(heading);
  }

  String print() {
    StringBuilder out = new StringBuilder();
    for (Text text : texts.values()) {
      out.append('\n').append(RULE).append('\n');
      text.headings().forEach(heading -> out.append(heading).append('\n'));
      out.append(RULE).append("\n\n");
      out.append(text.content().replace("\r\n", "\n").stripTrailing()).append('\n');
    }
    return out.toString();
  }
}
