package io.massifdb.execution.memory;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.MemoryAccount;

/// The memory that one query may hold in hash tables, sorts and materialized inputs. An operator
/// that can spill does so above [#operatorBytes]; any other may use the query's whole limit.
/// Operators reserve as they grow and release when they close. The budget takes its bytes from the
/// node's [MemoryPool] in steps. Confined to the query's thread.
public final class MemoryBudget implements MemoryAccount {
  public static final long DEFAULT_BYTES = 256L << 20;

  private static final long STEP_BYTES = 64 << 10;

  /// A query gets this much even when large queries have exhausted the node's pool.
  private static final long SMALL_BYTES = 4 * STEP_BYTES;

  private final long limitBytes;
  private final long operatorBytes;
  private final MemoryPool pool;
  private long usedBytes;
  private long takenBytes;

  /// @param operatorBytes an operator that can spill does so above this size
  /// @param limitBytes the query fails if it would hold more
  public MemoryBudget(long operatorBytes, long limitBytes, MemoryPool pool) {
    this.operatorBytes = operatorBytes;
    this.limitBytes = limitBytes;
    this.pool = pool;
  }

  public long operatorBytes() {
    return operatorBytes;
  }

  public long limitBytes() {
    return limitBytes;
  }

  /// @throws SqlException 53200 when query or node would hold more than their limit
  @Override
  public void reserve(long bytes) {
    if (usedBytes + bytes > limitBytes) {
      throw exceeded("The query needs more than its limit of " + limitBytes + " bytes.");
    }
    usedBytes += bytes;
    if (usedBytes > takenBytes) {
      long step = Math.max(STEP_BYTES, usedBytes - takenBytes);
      if (!pool.tryReserve(step, takenBytes + step <= SMALL_BYTES)) {
        usedBytes -= bytes;
        throw exceeded(
            "All queries of the node together need more than " + pool.limitBytes() + " bytes.");
      }
      takenBytes += step;
    }
  }

  private static SqlException exceeded(String detail) {
    return new SqlException(SqlState.OUT_OF_MEMORY, "out of memory", detail, null);
  }

  @Override
  public void release(long bytes) {
    usedBytes -= bytes;
    if (usedBytes < 0) {
      throw new AssertionError("more memory released than reserved: " + usedBytes);
    }
    if (usedBytes == 0 || takenBytes - usedBytes > 16 * STEP_BYTES) {
      pool.release(takenBytes - usedBytes);
      takenBytes = usedBytes;
    }
  }

  public long usedBytes() {
    return usedBytes;
  }
}
