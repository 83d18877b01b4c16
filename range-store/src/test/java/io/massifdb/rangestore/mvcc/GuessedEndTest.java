package io.massifdb.rangestore.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.versions.VersionCursor;
import io.massifdb.testkit.MemoryEngine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Spans end where somebody guessed: a row's versions may then lie on both sides of the end.
class GuessedEndTest {
  private static final Timestamp WRITTEN = new Timestamp(7);
  private static final Key ROW = Key.of(4, 7);

  /// Extends the row's key by less than the suffix of its version.
  private static final Key END = Key.guessedEnd(Key.of(4, 7, 1).bytes());

  private final MemoryEngine engine = new MemoryEngine();
  private final MvccReader reader = new MvccReader(engine, new IntentIndex());

  private List<Key> scan(KeySpan span, boolean reverse) {
    List<Key> found = new ArrayList<>();
    try (VersionCursor cursor = reader.cursor(KeySpans.of(span), WRITTEN, reverse)) {
      while (cursor.advance()) {
        found.add(cursor.key());
      }
    }
    return found;
  }

  @Test
  void theRowThatItExtendsIsInTheSpanBefore() {
    MvccWriter writer = new MvccWriter();
    for (Key key : List.of(Key.of(4, 6), ROW, Key.of(4, 8))) {
      writer.version(key, WRITTEN, new TransactionId(WRITTEN), new byte[1]);
    }
    engine.write(writer.batch());
    KeySpan left = new KeySpan(ROW, END);
    KeySpan right = new KeySpan(END, Key.of(5));
    for (boolean reverse : new boolean[] {false, true}) {
      assertThat(scan(left, reverse)).containsExactly(ROW);
      assertThat(scan(right, reverse)).containsExactly(Key.of(4, 8));
    }
    assertThat(reader.hasForeignVersion(left, Timestamp.ZERO, WRITTEN, null)).isTrue();
  }
}
