package io.massifdb.txnlayer.coordinator;

import static java.util.Objects.requireNonNull;

import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.txnlayer.prefetch.ScanOrder;
import java.util.List;

/// The spans of one scan request, with all the buffered writes in them that the scan sees.
///
/// @param writes in key order
record OverlaidSpans(KeySpans spans, List<KeyValue> writes) {
  /// How many buffered writes one request carries.
  static final int WRITES_MAX = 2_000;

  /// Ends the spans early if they hold more than `writesMax` writes.
  static OverlaidSpans of(
      WriteSet own, KeySpans spans, int position, int writesMax, ScanOrder order) {
    boolean reverse = order == ScanOrder.DESCENDING;
    List<KeyValue> writes = own.overlay(spans, position, writesMax + 1, reverse);
    if (writes.size() <= writesMax) {
      return new OverlaidSpans(spans, writes);
    }
    return new OverlaidSpans(
        requireNonNull(order.before(spans, writes.get(reverse ? 1 : writesMax).key())),
        reverse ? writes.subList(1, writes.size()) : writes.subList(0, writesMax));
  }

  /// Returns the writes within a part of the spans.
  List<KeyValue> writesIn(KeySpans part) {
    return writes.stream().filter(write -> part.contains(write.key())).toList();
  }
}
