package io.massifdb.expression.datatype.range;

import io.massifdb.expression.aggregate.BoxedAccumulator;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `range_agg`. A group's ranges are merged whenever their number has doubled, so that memory
/// follows the result and not the rows.
final class RangeAccumulator extends BoxedAccumulator<RangeAccumulator.Gathered> {
  private static final int RANGE_BYTES = 160;

  static final class Gathered {
    private List<Range> ranges = new ArrayList<>();
    private int merged;
  }

  private final SqlType result;
  private final RangeType type;

  RangeAccumulator(SqlType result) {
    this.result = result;
    this.type = RangeType.required(result);
  }

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {
    merge(group, arguments[0]);
  }

  @Override
  public SqlType stateType() {
    return result;
  }

  @Override
  public @Nullable Object state(int group) {
    return result(group);
  }

  @Override
  public void merge(int group, @Nullable Object state) {
    if (state == null) {
      return;
    }
    Gathered gathered = getOrMake(group, Gathered::new);
    int before = gathered.ranges.size();
    gathered.ranges.addAll(type.ranges(state));
    if (gathered.ranges.size() > 2 * gathered.merged + 16) {
      gathered.ranges = RangeSets.of(gathered.ranges);
      gathered.merged = gathered.ranges.size();
    }
    grown((long) (gathered.ranges.size() - before) * RANGE_BYTES);
  }

  @Override
  public @Nullable Object result(int group) {
    Gathered gathered = get(group);
    return gathered == null ? null : type.datum(RangeSets.of(gathered.ranges));
  }
}
