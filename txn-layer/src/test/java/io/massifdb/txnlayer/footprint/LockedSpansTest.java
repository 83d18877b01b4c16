package io.massifdb.txnlayer.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class LockedSpansTest {
  private final LockedSpans spans = new LockedSpans();

  private static Key row(int number) {
    return new Key(ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
  }

  @Test
  void manyLocksAreMergedAndAllStayCovered() {
    for (int i = 0; i < 25_000; i++) {
      spans.add(KeySpan.of(row(i)), LockStrength.EXCLUSIVE);
    }
    assertThat(spans.all()).hasSizeLessThanOrEqualTo(10_000);
    for (int i = 0; i < 25_000; i++) {
      assertThat(spans.cover(KeySpan.of(row(i)))).isTrue();
    }
  }

  @Test
  void aKeyShareAloneSuggestsNoWrite() {
    KeySpan row = KeySpan.of(row(1));
    spans.add(row, LockStrength.KEY_SHARED);
    assertThat(spans.suggestWriteIn(row)).isFalse();
    spans.add(row, LockStrength.EXCLUSIVE);
    spans.add(row, LockStrength.KEY_SHARED);
    assertThat(spans.suggestWriteIn(row)).isTrue();
    assertThat(spans.keyShares()).isEqualTo(1);
  }

  @Test
  void aPrefetchedLockIsUnusedUnlessAReadHoldsIt() {
    List.of(1, 2, 3, 6).forEach(number -> spans.addPrefetched(row(number)));
    spans.add(KeySpan.of(row(2)), LockStrength.EXCLUSIVE);
    spans.add(KeySpan.of(row(3)), LockStrength.EXCLUSIVE);
    spans.add(new KeySpan(row(5), row(8)), LockStrength.SHARED);
    assertThat(spans.returnToPrefetched(row(3))).isTrue();
    assertThat(spans.returnToPrefetched(row(4))).isFalse();
    assertThat(spans.takeUnusedPrefetched()).containsExactly(row(1), row(3));
    assertThat(spans.takeUnusedPrefetched()).isEmpty();
  }
}
