package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;

/** Bounds the bytes of the rows in the answers to one batch. Confined to one thread. */
final class AnswerPage {
  private static final long BYTES_MAX = 4 << 20;

  private long bytes;

  /** The batch's remaining point reads are answered {@link Answer.Partial}, and come again. */
  boolean isFull() {
    return bytes >= BYTES_MAX;
  }

  void add(Answer answer) {
    if (answer instanceof Answer.Value row) {
      byte[] value = row.value();
      bytes += value == null ? 0 : value.length;
    }
  }
}
