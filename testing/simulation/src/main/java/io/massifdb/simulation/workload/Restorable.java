package io.massifdb.simulation.workload;

import java.util.function.LongFunction;

/// A workload that can judge a restored copy of its database.
interface Restorable extends Workload {
  /// What a copy of one moment must hold.
  interface Copy {
    /// Reads and judges the reader's database. Returns false if it could not be read.
    boolean check(Actor reader);
  }

  /// Call it just before asking for the cluster's time, and apply the result to the answer, in
  /// milliseconds, as soon as that arrives.
  LongFunction<Copy> expectCopy();
}
