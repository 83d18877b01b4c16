package io.massifdb.distribution;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// The parts of a Markdown page that tests check.
public final class Markdown {
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#\\s]+)(?:#[^)]*)?\\)");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^\\s*```.*?^\\s*```");

  private Markdown() {}

  /// The text without its code blocks.
  static String prose(Path page) {
    return CODE_BLOCK.matcher(Repository.read(page)).replaceAll("");
  }

  /// The files and folders to which the page links. They need not exist.
  public static List<Path> linkedFiles(Path page) {
    return LINK.matcher(prose(page))
        .results()
        .map(match -> match.group(1))
        .filter(target -> !target.contains("://"))
        .map(target -> page.resolveSibling(target).normalize())
        .toList();
  }
}
