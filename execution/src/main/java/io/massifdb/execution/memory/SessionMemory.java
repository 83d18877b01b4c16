package io.massifdb.execution.memory;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.MemoryAccount;
import io.massifdb.expression.value.Footprint;
import java.util.AbstractList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Counts what a session holds outside of operators: the variables of its running routines, and its
/// cursors. Together they may hold as much as one query. Confined to the session's thread.
public final class SessionMemory implements MemoryAccount {
  /// Memory is taken from the pool in whole steps, rounded down, so an ordinary call never touches
  /// the pool.
  private static final long STEP_BYTES = 64 << 10;

  /// A value of at least this size counts once, however many variables and cursors refer to it.
  private static final long SHARED_BYTES = 4 << 10;

  private final MemoryBudget budget;
  private final LongSupplier limitBytes;
  private final IdentityHashMap<Object, Integer> references = new IdentityHashMap<>(0);
  private long usedBytes;

  /// @param limitBytes may change while memory is held
  public SessionMemory(MemoryPool pool, LongSupplier limitBytes) {
    this.budget = new MemoryBudget(0, Long.MAX_VALUE, pool);
    this.limitBytes = limitBytes;
  }

  @Override
  public void reserve(long bytes) {
    long wanted = usedBytes + bytes;
    long more = (wanted & -STEP_BYTES) - budget.usedBytes();
    if (more > 0) {
      long limit = limitBytes.getAsLong();
      if (wanted > limit) {
        throw new SqlException(
            SqlState.OUT_OF_MEMORY,
            "out of memory",
            "The variables and cursors of the session need more than their limit of "
                + limit
                + " bytes.",
            "The setting query_memory_limit is that limit.");
      }
      budget.reserve(more);
    } else if (more < 0) {
      budget.release(-more);
    }
    usedBytes = wanted;
  }

  @Override
  public void release(long bytes) {
    reserve(-bytes);
  }

  public long limitBytes() {
    return limitBytes.getAsLong();
  }

  /// Returns a list of `count` values, all NULL.
  public Values values(int count) {
    return new Values(count);
  }

  /// Counts these values until the result is closed.
  public Values hold(List<? extends @Nullable Object> given) {
    Values held = new Values(given.size());
    try {
      for (int i = 0; i < given.size(); i++) {
        held.set(i, given.get(i));
      }
      return held;
    } catch (RuntimeException e) {
      held.close();
      throw e;
    }
  }

  /// A list of fixed length whose values count against the limit until it is closed.
  public final class Values extends AbstractList<@Nullable Object>
      implements RandomAccess, AutoCloseable {
    private final @Nullable Object[] values;
    private final long[] sizes;

    private Values(int count) {
      this.values = new Object[count];
      this.sizes = new long[count];
    }

    @Override
    public int size() {
      return values.length;
    }

    @Override
    public @Nullable Object get(int index) {
      return values[index];
    }

    /// @throws SqlException 53200; the old value is kept
    @Override
    @SuppressWarnings("ReferenceEquality") // Only the same object shares its memory.
    public @Nullable Object set(int index, @Nullable Object value) {
      Object old = values[index];
      if (old == value) {
        return old;
      }
      long size = value == null ? 0 : Footprint.of(value);
      int holdersOfNew = size < SHARED_BYTES ? 0 : references.getOrDefault(value, 0);
      int holdersOfOld = sizes[index] < SHARED_BYTES ? 0 : references.getOrDefault(old, 0);
      reserve((holdersOfNew > 0 ? 0 : size) - (holdersOfOld > 1 ? 0 : sizes[index]));
      values[index] = value;
      sizes[index] = size;
      if (size >= SHARED_BYTES) {
        references.put(value, holdersOfNew + 1);
      }
      if (holdersOfOld > 1) {
        references.put(old, holdersOfOld - 1);
      } else if (holdersOfOld == 1) {
        references.remove(old);
      }
      return old;
    }

    @Override
    public void close() {
      for (int i = 0; i < values.length; i++) {
        set(i, null);
      }
    }
  }
}
