package io.massifdb.server.console.history;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.load.RangeLoad;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A range on the map.
///
/// @param bytes null if unknown
/// @param load null if unknown
public record MappedRange(
    long id,
    KeySpan span,
    List<NodeId> replicas,
    List<NodeId> learners,
    @Nullable NodeId leaseholder,
    @Nullable Long bytes,
    @Nullable RangeLoad load) {
  /// Below these, a change of size or load hardly shows.
  private static final double FEW_BYTES = 64 << 10;

  private static final double FEW_REQUESTS = 2;

  /// Shares what has not changed with `before`, since the history keeps both.
  static MappedRange of(RangeReport report, @Nullable MappedRange before) {
    KeySpan span = new KeySpan(report.start(), report.end());
    return new MappedRange(
        report.id(),
        before == null ? span : shared(span, before.span),
        before == null ? report.replicas() : shared(report.replicas(), before.replicas),
        List.copyOf(report.learners()),
        report.leaseholder(),
        report.knownBytes(),
        report.load());
  }

  private static <T> T shared(T now, T before) {
    return now.equals(before) ? before : now;
  }

  /// Returns the range as last seen, for when none of its replicas answers.
  MappedRange lost() {
    return new MappedRange(id, span, replicas, learners, null, bytes, null);
  }

  /// Counts an unknown size as 0.
  public long countedBytes() {
    return bytes == null ? 0 : bytes;
  }

  List<NodeId> voters() {
    return replicas.stream().filter(node -> !learners.contains(node)).toList();
  }

  boolean isPlacedAs(MappedRange other) {
    return span.equals(other.span)
        && replicas.equals(other.replicas)
        && learners.equals(other.learners)
        && Objects.equals(leaseholder, other.leaseholder);
  }

  /// How much size or load differ: from 0, not at all, towards 1.
  double drift(MappedRange other) {
    return Math.max(
        drift((double) countedBytes(), (double) other.countedBytes(), FEW_BYTES),
        drift(requests(), other.requests(), FEW_REQUESTS));
  }

  private static double drift(double one, double other, double few) {
    return Math.abs(one - other) / (Math.max(one, other) + few);
  }

  private double requests() {
    return load == null ? 0 : load.requests();
  }
}
