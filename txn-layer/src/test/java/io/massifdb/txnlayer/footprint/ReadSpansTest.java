package io.massifdb.txnlayer.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.testkit.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadSpansTest {
  private static final Timestamp AT = new Timestamp(5);

  private static Key key(int table, int row) {
    return Key.of(table, 1, row >> 8, row & 0xFF);
  }

  private static boolean covers(ReadSpans spans, Key key) {
    return spans.all().stream().anyMatch(read -> read.span().contains(key));
  }

  /// Else a long transaction would end with any change of the catalog.
  @Test
  void manyRowsOfATableDoNotReachOverToAnother() {
    ReadSpans spans = new ReadSpans(64);
    spans.add(KeySpan.of(key(1, 7)), AT);
    for (int row = 0; row < 20_000; row++) {
      spans.add(KeySpan.of(key(9, row * 7 % 20_011)), AT);
    }
    assertThat(spans.all()).hasSizeLessThanOrEqualTo(64);
    assertThat(covers(spans, key(1, 7))).isTrue();
    assertThat(covers(spans, key(1, 8))).isFalse();
    assertThat(covers(spans, key(5, 0))).isFalse();
  }

  @Test
  void whateverMeltsNothingIsMissingAndNothingLooksYounger() {
    for (int seed = 0; seed < 200; seed++) {
      SeededRandom random = new SeededRandom(seed);
      ReadSpans spans = new ReadSpans(1 + random.nextInt(12));
      List<ReadSpans.ReadSpan> added = new ArrayList<>();
      for (int i = 0; i < 60; i++) {
        int row = random.nextInt(500);
        KeySpan span = new KeySpan(key(random.nextInt(3), row), key(3, row + random.nextInt(9)));
        Timestamp at = new Timestamp(1 + random.nextInt(4));
        KeySpan read = random.chance(0.8) ? KeySpan.of(span.start()) : span;
        spans.add(read, at);
        added.add(new ReadSpans.ReadSpan(read, at));
      }
      for (ReadSpans.ReadSpan one : added) {
        assertThat(spans.all())
            .anyMatch(held ->
                held.span().contains(one.span()) && held.validAt().compareTo(one.validAt()) <= 0);
      }
    }
  }
}
