package io.massifdb.shell.connection;

import io.massifdb.shell.output.ResultTable;
import org.jspecify.annotations.Nullable;

/// The server's response to one statement.
///
/// @param rows null for a statement without a result
/// @param tag such as `INSERT 0 1`
public record Answer(@Nullable ResultTable rows, String tag) {
  /// The number at the end of the tag, or 0.
  public String count() {
    String last = tag.substring(tag.lastIndexOf(' ') + 1);
    return !last.isEmpty() && Character.isDigit(last.charAt(0)) ? last : "0";
  }
}
