package io.massifdb.expression.aggregate;

import io.massifdb.expression.value.Footprint;
import io.massifdb.expression.vector.Accumulator;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An accumulator that keeps one object of state for each group.
///
/// @param <S> the state of a group
public abstract class BoxedAccumulator<S> implements Accumulator {
  private static final long GROUP_BYTES = 96;

  private final List<@Nullable S> states = new ArrayList<>();
  private long keptBytes;

  @Override
  public final void ensureGroups(int count) {
    while (states.size() < count) {
      states.add(null);
    }
  }

  protected final @Nullable S get(int group) {
    return states.get(group);
  }

  protected final S getOrMake(int group, Supplier<S> empty) {
    S state = states.get(group);
    if (state == null) {
      state = empty.get();
      states.set(group, state);
    }
    return state;
  }

  final void set(int group, S state) {
    states.set(group, state);
  }

  /// Accounts for a value that a state retains. The memory of a collecting aggregate grows with its
  /// rows, not its groups.
  final void kept(@Nullable Object value) {
    keptBytes += Footprint.of(value);
  }

  /// Accounts for memory that is not a datum; negative when a state has shrunk.
  protected final void grown(long bytes) {
    keptBytes += bytes;
  }

  /// As [#kept], for a value that takes the place of another.
  final void replaced(@Nullable Object before, Object after) {
    keptBytes += Footprint.of(after) - (before == null ? 0 : Footprint.of(before));
  }

  @Override
  public void add(Batch batch, Vector[] arguments, int[] groups) {
    @Nullable Object[] values = new @Nullable Object[arguments.length];
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.row(i);
      for (int a = 0; a < values.length; a++) {
        values[a] = arguments[a].get(row);
      }
      addRow(groups[i], values);
    }
  }

  @Override
  public final long memoryBytes() {
    return states.size() * GROUP_BYTES + keptBytes;
  }
}
