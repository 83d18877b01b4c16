package io.massifdb.execution.journal;

import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/// Joins the parts that [JournalStep] wrote.

public final class JournalReader {
  private final ByteArrayOutputStream parts = new ByteArrayOutputStream();

  /// Takes the next stored value. Returns null while the entry is incomplete.
  public @Nullable JournalEntry add(byte[] part) {
    parts.write(part, 1, part.length - 1);
    if (part[0] != JournalStep.LAST) {
      return null;
    }
    JournalEntry entry = JournalCodec.decode(parts.toByteArray());
    parts.reset();
    return entry;
  }
}
