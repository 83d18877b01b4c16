package io.massifdb.sqlengine.statement.copy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.text.TextEncoding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CopyLinesTest {
  @Test
  void aMarkerWithinCsvIsData() {
    for (String end : List.of("\n", "\r", "\r\n")) {
      String csv = String.join(end, "a", "\\.", "b", "");
      assertThat(read(csv, 1)).containsExactly("a", "\\.", "b");
    }
  }

  @Test
  void aLastMarkerEndsCsvOnlyIfItCannotBeARow() {
    for (String csv : List.of("a\n\\.\n", "a\r\n\\.\r\n", "a\n\\.")) {
      assertThat(read(csv, 2)).containsExactly("a");
      assertThat(read(csv, 1)).containsExactly("a", "\\.");
    }
  }

  /// Returns the lines and warnings of input that arrives byte by byte.
  private static List<String> read(String csv, int columns) {
    List<String> seen = new ArrayList<>();
    CopyLines lines =
        new CopyLines(
            CopyOptions.of(Map.of("format", "csv"), TextEncoding.UTF8), columns, seen::add);
    byte[] bytes = csv.getBytes(UTF_8);
    for (int i = 0; i <= bytes.length; i++) {
      if (i < bytes.length) {
        lines.append(bytes, i, i + 1);
      } else {
        lines.endInput();
      }
      for (String line = lines.next(); line != null; line = lines.next()) {
        seen.add(line);
      }
    }
    return seen;
  }
}
