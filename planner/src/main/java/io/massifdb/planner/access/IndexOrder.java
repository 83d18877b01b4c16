package io.massifdb.planner.access;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.plan.SpanTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/// Which way spans of an index are read to get their entries in a wanted order.
public enum IndexOrder {
  FORWARD,
  BACKWARD,
  /// The index has another order.
  OTHER;

  /// @param keys over the ordinals of the table; -1 for what is no column of it
  public static IndexOrder of(
      IndexLayout index, SpanTemplate spans, List<SortKey> keys, IntPredicate nullable) {
    List<Integer> varying = new ArrayList<>();
    for (int place = 0; place < index.keyColumns().size(); place++) {
      if (!spans.isFixed(place)) {
        varying.add(place);
      }
    }
    IndexOrder order = FORWARD;
    int matched = 0;
    for (SortKey key : keys) {
      int place = index.keyOrdinals().indexOf(key.column());
      boolean noTiesLeft = index.primary() && matched == varying.size();
      if (noTiesLeft || (place >= 0 && spans.isFixed(place))) {
        continue;
      }
      if (matched == varying.size() || place != varying.get(matched)) {
        return OTHER;
      }
      boolean hasNulls = nullable.test(key.column()) && !spans.excludesNull(place);
      IndexOrder own = of(index.keyColumns().get(place), key, hasNulls);
      if (own == OTHER || (matched > 0 && own != order)) {
        return OTHER;
      }
      order = own;
      matched++;
    }
    return order;
  }

  private static IndexOrder of(KeyColumn column, SortKey key, boolean hasNulls) {
    boolean flipped = column.descending() != key.descending();
    boolean nullsFlipped = column.nullsFirst() != key.nullsFirst();
    if ((hasNulls && flipped != nullsFlipped) || !KeyCodec.keepsOrder(column.type())) {
      return OTHER;
    }
    return flipped ? BACKWARD : FORWARD;
  }
}
