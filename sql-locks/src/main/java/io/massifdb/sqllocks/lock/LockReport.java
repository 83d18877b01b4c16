package io.massifdb.sqllocks.lock;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The locks that an owner holds and waits for, for views such as `pg_locks`.
public record LockReport(List<LockRequest> held, LockReport.@Nullable Wait waiting) {
  public static final LockReport NONE = new LockReport(List.of(), null);

  /// @param forOlderUsers whether it waits for transactions with an older catalog, which blocks no
  ///   one
  /// @param others the owners that blocked it at the last check
  public record Wait(
      LockRequest request, long sinceMillis, boolean forOlderUsers, List<Integer> others) {}
}
