package io.massifdb.ddl.lock;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an owner holds and waits for, for the views of locks.
public record LockReport(List<LockRequest> held, LockReport.@Nullable Wait waiting) {
  public static final LockReport NONE = new LockReport(List.of(), null);

  /// @param forOlderUsers it keeps nobody out, and waits for transactions with an older catalog
  /// @param others the owners that were in its way when it last looked
  public record Wait(
      LockRequest request, long sinceMillis, boolean forOlderUsers, List<Integer> others) {}
}
