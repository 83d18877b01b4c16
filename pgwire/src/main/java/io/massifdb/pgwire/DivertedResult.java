package io.massifdb.pgwire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes the result of a command that runs for a routine, in place of the client. */
public interface DivertedResult {
  void columns(List<ResultSink.Column> columns);

  /** The values in their text form. */
  void row(List<@Nullable String> values);

  void complete(String tag);
}
