package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.rangestore.evaluation.BatchEvaluation;
import io.massifdb.rangestore.intents.Intent;
import java.util.Map;

/// The lock or the intents that a request waits for after it has released its latches.
///
/// @param key the key whose queue to join
/// @param strength the lock to hold when granted; NONE for a reader, which waits only for the
///   intent
/// @param scoped the lock ends with the request
/// @param intents all known conflicting intents; empty for a lock
record Obstacle(
    Key key,
    LockStrength strength,
    boolean scoped,
    Map<Key, Intent> intents,
    Timestamp pushTo,
    WaitPolicy waitPolicy,
    BatchEvaluation.AccessKind access) {
  static Obstacle lock(Key key, LockStrength strength, boolean scoped, WaitPolicy waitPolicy) {
    BatchEvaluation.AccessKind access =
        scoped ? BatchEvaluation.AccessKind.WRITE : BatchEvaluation.AccessKind.LOCK;
    return new Obstacle(key, strength, scoped, Map.of(), Timestamp.ZERO, waitPolicy, access);
  }

  static Obstacle intents(BatchEvaluation.Conflict conflict, boolean scoped) {
    Key first = conflict.intents().keySet().iterator().next();
    return new Obstacle(
        first,
        conflict.claim(),
        scoped || conflict.access() == BatchEvaluation.AccessKind.WRITE,
        conflict.intents(),
        conflict.pushTo(),
        conflict.waitPolicy(),
        conflict.access());
  }
}
