package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeyValue;

/// Bounds the bytes in the answers to one batch, and the rows that its scans look at. Confined to
/// one thread.
public final class AnswerPage {
  private static final long BYTES_MAX = 4 << 20;

  private static final long VISITED_MAX = 50_000;

  private long bytes;
  private long visited;

  /// Whether the batch's remaining reads must be answered with [Answer.Partial] and resent.
  public boolean isFull() {
    return bytes >= BYTES_MAX || visited >= VISITED_MAX;
  }

  public void add(Answer answer) {
    if (answer instanceof Answer.Value row) {
      byte[] value = row.value();
      bytes += value == null ? 0 : value.length;
    } else if (answer instanceof Answer.Output page) {
      bytes += page.output().length;
      visited += page.visited();
    } else if (answer instanceof Answer.Pairs page) {
      for (KeyValue pair : page.pairs()) {
        byte[] value = pair.value();
        bytes += pair.key().length() + (value == null ? 0 : value.length);
      }
    }
  }
}
