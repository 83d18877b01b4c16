package io.massifdb.sqllocks.lock;

import io.massifdb.sqllocks.lease.NodeLease;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A lock that an owner holds.
///
/// @param catalogVersion the version under which the owner began to use the object
/// @param localClaim null for a fast-path lock
record GrantedLock(
    LockRequest request, NodeLease lease, long catalogVersion, @Nullable LocalClaim localClaim) {
  static List<LocalClaim> localClaims(List<GrantedLock> holds) {
    return holds.stream().flatMap(it -> Stream.ofNullable(it.localClaim())).toList();
  }
}
