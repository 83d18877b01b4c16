package io.massifdb.planner.index;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.plan.SpanTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/// How much of a wanted order the spans of an index provide, and in which direction to read them.
///
/// @param keys the number of leading sort keys that are satisfied
/// @param places the key columns of the index that satisfy them and have more than one value
public record IndexOrder(int keys, List<Integer> places, boolean backward) {
  /// @param keys over the ordinals of the table; -1 for a key that is not a column
  public static IndexOrder of(
      IndexLayout index, SpanTemplate spans, List<SortKey> keys, IntPredicate nullable) {
    List<Integer> varying = new ArrayList<>();
    for (int place = 0; place < index.keyColumns().size(); place++) {
      if (!spans.isFixed(place)) {
        varying.add(place);
      }
    }
    boolean backward = false;
    int matched = 0;
    int satisfied = 0;
    for (; satisfied < keys.size(); satisfied++) {
      SortKey key = keys.get(satisfied);
      int place = index.keyOrdinals().indexOf(key.column());
      boolean noTiesLeft = matched == varying.size() && (index.primary() || !index.unique());
      if (noTiesLeft || (place >= 0 && spans.isFixed(place))) {
        continue;
      }
      if (matched == varying.size() || place != varying.get(matched)) {
        break;
      }
      KeyColumn column = index.keyColumns().get(place);
      boolean flipped = column.descending() != key.descending();
      boolean hasNulls = nullable.test(key.column()) && !spans.excludesNull(place);
      if ((hasNulls && flipped == (column.nullsFirst() == key.nullsFirst()))
          || (matched > 0 && flipped != backward)
          || !KeyCodec.keepsOrder(column.type())) {
        break;
      }
      backward = flipped;
      matched++;
    }
    return new IndexOrder(satisfied, varying.subList(0, matched), backward);
  }
}
