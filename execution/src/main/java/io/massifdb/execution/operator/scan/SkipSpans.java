package io.massifdb.execution.operator.scan;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.Specs;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.SpanTemplate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes the spans of a skip scan. It finds the values of the first key column by reading one
/// entry of each. The gaps between them are read too, so a value inserted later conflicts like any
/// phantom.
final class SkipSpans {
  /// With more values the statistics were wrong, and the rest of the index is read whole.
  private static final int VALUES_MAX = 500;

  private SkipSpans() {}

  static List<KeySpan> of(IndexScan scan, SpanEncoder encoder, DataAccess data) {
    IndexLayout index = scan.index();
    SqlType type = index.keyColumns().getFirst().type();
    List<ColumnSpan> branch = new ArrayList<>(scan.spans().branches().getFirst());
    List<KeySpan> spans = new ArrayList<>();
    Key from = index.span().start();
    Key end = index.span().end();
    for (int values = 0; values < VALUES_MAX; values++) {
      Key first = firstKey(new KeySpan(from, end), scan.locking().ofCandidates(), data);
      if (first == null) {
        return spans;
      }
      Object value = KeyCodec.decode(first.bytes(), index.keyColumns().subList(0, 1))[0];
      Key prefix = index.keyOf(Collections.<@Nullable Object>singletonList(value));
      if (!first.startsWith(prefix)) {
        // The key of a nondeterministic collation cannot be decoded to the original string.
        break;
      }
      branch.set(
          0,
          value == null
              ? new ColumnSpan.Null()
              : new ColumnSpan.Points(List.of(new Constant(value, type))));
      spans.addAll(encoder.spans(SpanTemplate.of(branch)));
      from = prefix.prefixEnd();
      if (from.compareTo(end) >= 0) {
        return spans;
      }
    }
    spans.add(new KeySpan(from, end));
    return spans;
  }

  private static @Nullable Key firstKey(KeySpan span, Locking locking, DataAccess data) {
    try (DataReads.Chunks chunks =
        data.reads().scan(Specs.scan(KeySpans.of(span), false, null, 1, locking))) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        if (!chunk.pairs().isEmpty()) {
          return chunk.pairs().getFirst().key();
        }
      }
      return null;
    }
  }
}
