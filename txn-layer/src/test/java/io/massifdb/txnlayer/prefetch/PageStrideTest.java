package io.massifdb.txnlayer.prefetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import org.junit.jupiter.api.Test;

class PageStrideTest {
  /// Otherwise the scan crawls through the rest of the key space in tiny steps.
  @Test
  void emptyPagesGrowAfterFullPagesWithoutRows() {
    PagePrefetcher ahead = new PagePrefetcher(null, null);
    ahead.learn(new KeySpan(Key.of(1), Key.of(2)), 0, true);
    ahead.learn(new KeySpan(Key.of(2), Key.of(3)), 0, true);
    KeyStride first = ahead.stride();
    ahead.learn(new KeySpan(Key.of(3), Key.of(4)), 0, false);
    assertThat(ahead.stride()).isEqualTo(first.doubled());
  }
}
