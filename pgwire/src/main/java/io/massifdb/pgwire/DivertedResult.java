package io.massifdb.pgwire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Receives, instead of the client, the result of a command that a routine runs.
public interface DivertedResult {
  void columns(List<ResultSink.Column> columns);

  /// The values in their text form.
  void row(List<@Nullable String> values);

  void complete(String tag);
}
