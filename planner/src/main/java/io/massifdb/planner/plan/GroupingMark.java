package io.massifdb.planner.plan;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Accumulator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `GROUPING(a, b)`: one bit per argument, the last one lowest, which is set if the grouping set
/// omits the argument. It depends only on the set, so nothing is accumulated; the operator calls
/// [#of] instead.
public final class GroupingMark implements Accumulator {
  private static final String NAME = "grouping";

  private GroupingMark() {}

  public static Function function(List<SqlType> arguments) {
    return new Function(
        NAME,
        arguments,
        0,
        SqlType.INT4,
        Function.Kind.AGGREGATE,
        false,
        Set.of(),
        (Function.Aggregate) (_, _, _) -> new GroupingMark());
  }

  public static boolean isOne(AggregateCall call) {
    return call.function().name().equals(NAME);
  }

  public static Long of(AggregateCall call, List<Integer> set) {
    long mark = 0;
    for (int argument : call.arguments()) {
      mark = mark << 1 | (set.contains(argument) ? 0 : 1);
    }
    return mark;
  }

  @Override
  public void ensureGroups(int count) {}

  @Override
  public void add(Batch batch, Vector[] arguments, int[] groups) {}

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {}

  @Override
  public SqlType stateType() {
    return SqlType.INT4;
  }

  @Override
  public @Nullable Object state(int group) {
    return null;
  }

  @Override
  public void merge(int group, @Nullable Object state) {}

  @Override
  public @Nullable Object result(int group) {
    return null;
  }

  @Override
  public long memoryBytes() {
    return 0;
  }
}
