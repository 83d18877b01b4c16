package io.massifdb.kvapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class KeySpansTest {
  private static final KeySpans SPANS = new KeySpans(List.of(span(1, 3), span(3, 4), span(6, 8)));

  private static KeySpan span(int from, int to) {
    return new KeySpan(Key.of(from), Key.of(to));
  }

  @Test
  void holdWhatOneOfThemHolds() {
    for (int key = 0; key < 10; key++) {
      assertThat(SPANS.contains(Key.of(key)))
          .as("key %d", key)
          .isEqualTo((key >= 1 && key < 4) || key == 6 || key == 7);
    }
  }

  @Test
  void overlapWhatOneOfThemOverlaps() {
    for (int from = 0; from < 10; from++) {
      for (int to = from + 1; to <= 10; to++) {
        assertThat(SPANS.overlaps(span(from, to)))
            .as("from %d to %d", from, to)
            .isEqualTo(SPANS.all().stream().anyMatch(span(from, to)::overlaps));
      }
    }
  }

  @Test
  void areCutByASpan() {
    assertThat(SPANS.within(span(0, 9))).isEqualTo(SPANS);
    assertThat(SPANS.within(span(2, 7)))
        .isEqualTo(new KeySpans(List.of(span(2, 3), span(3, 4), span(6, 7))));
    assertThat(SPANS.within(span(4, 6))).isNull();
  }

  @Test
  void becomeTheirHullWhenTheyAreTooMany() {
    assertThat(SPANS.atMost(3)).isEqualTo(SPANS.all());
    assertThat(SPANS.atMost(2)).containsExactly(span(1, 8));
  }

  @Test
  void standInOrderWithoutOverlap() {
    assertThatThrownBy(() -> new KeySpans(List.of(span(1, 3), span(2, 4))))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new KeySpans(List.of())).isInstanceOf(IllegalArgumentException.class);
  }
}
