package io.massifdb.sqllocks.lock;

import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.List;

/// A message about locks between gateways. `lock.proto` describes each call.
sealed interface LockCall {
  record Named(LockName name, Claim claim) {}

  record Raise(List<Named> claims, Duration patience) implements LockCall {}

  record Lift(List<Named> claims, long catalogVersion) implements LockCall {}

  record Granted(LockName name, byte[] queue) implements LockCall {}

  record Identify(List<Named> claims) implements LockCall {}

  record Older(
      long table,
      long catalogVersion,
      boolean readers,
      long database,
      NodeId node,
      int owner,
      Duration patience)
      implements LockCall {}
}
