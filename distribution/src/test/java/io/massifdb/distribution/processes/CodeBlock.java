package io.massifdb.distribution.processes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// A fenced block of a page of the manual.
///
/// @param place the page and line
/// @param output the `text` block that follows at once, if any; else empty
record CodeBlock(String place, String language, String code, String output) {
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```\n(?:\n```text\n(.*?)^```\n)?");

  /// The blocks of a page, which is named from the top of the repository.
  static List<CodeBlock> of(String page) throws IOException {
    String text = Files.readString(Path.of("..", page));
    return BLOCK
        .matcher(text)
        .results()
        .map(block ->
            new CodeBlock(
                page + ":" + text.substring(0, block.start(2)).lines().count(),
                block.group(1),
                block.group(2),
                block.group(3) == null ? "" : block.group(3)))
        .toList();
  }
}
