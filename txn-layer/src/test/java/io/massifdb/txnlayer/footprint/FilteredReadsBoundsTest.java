package io.massifdb.txnlayer.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What [FilteredReads] merges, and when it is full.
class FilteredReadsBoundsTest {
  private static final Timestamp AT = new Timestamp(10);

  private final FilteredReads reads = new FilteredReads(4);

  private static KeySpan span(int start, int end) {
    return new KeySpan(Key.of(4, start), Key.of(4, end));
  }

  private static ScanFilter filter(int bytes) {
    return new ScanFilter(new byte[bytes], false);
  }

  private List<ReadSpan> all() {
    List<ReadSpan> all = new ArrayList<>();
    reads.addTo(all);
    return all;
  }

  @Test
  void onlyThePagesOfOneFilterAtOneTimestampMerge() {
    Timestamp later = new Timestamp(20);
    assertThat(reads.add(span(1, 2), AT, filter(1), 0)).isTrue();
    assertThat(reads.add(span(2, 3), AT, filter(2), 0)).isTrue();
    assertThat(reads.add(span(2, 3), AT, filter(1), 0)).isTrue();
    assertThat(reads.add(span(3, 4), later, filter(1), 0)).isTrue();
    assertThat(all())
        .containsExactly(
            new ReadSpan(span(1, 3), AT, filter(1)),
            new ReadSpan(span(2, 3), AT, filter(2)),
            new ReadSpan(span(3, 4), later, filter(1)));
  }

  @Test
  void lookupsLeaveRoomForScans() {
    assertThat(reads.add(KeySpan.of(Key.of(4, 1)), AT, filter(1), 0)).isTrue();
    assertThat(reads.add(KeySpan.of(Key.of(4, 3)), AT, filter(1), 0)).isTrue();
    assertThat(reads.add(KeySpan.of(Key.of(4, 5)), AT, filter(1), 0)).isFalse();
    assertThat(reads.add(span(10, 20), AT, filter(1), 0)).isTrue();
  }

  @Test
  void undoneScansGiveTheirBytesBack() {
    ScanFilter large = filter((int) FilteredReads.BYTES_MAX / 2);
    assertThat(reads.add(span(1, 2), AT, filter(1), 1)).isTrue();
    assertThat(reads.add(span(3, 4), AT, large, 2)).isTrue();
    assertThat(reads.add(span(5, 6), AT, large, 3)).isFalse();
    reads.forgetSince(1);
    assertThat(reads.add(span(5, 6), AT, large, 4)).isTrue();
    assertThat(all()).extracting(ReadSpan::span).containsExactly(span(1, 2), span(5, 6));
  }
}
