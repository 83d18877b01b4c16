package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockCondition;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.rangestore.evaluation.KnownTransactions;
import io.massifdb.rangestore.evaluation.ReadEvaluation;
import io.massifdb.rangestore.evaluation.WriteEvaluation;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.versions.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Finds the locks of other transactions that a batch must wait for. Confined to the batch's
/// thread.
final class BlockingLocks {
  private final Replica replica;
  private final BatchRequest batch;
  private final List<Key> writtenKeys;
  private final DuplicateWaits duplicates;
  private final KnownTransactions attempt;

  BlockingLocks(
      Replica replica,
      BatchRequest batch,
      List<Key> writtenKeys,
      DuplicateWaits duplicates,
      KnownTransactions attempt) {
    this.attempt = attempt;
    this.replica = replica;
    this.batch = batch;
    this.writtenKeys = writtenKeys;
    this.duplicates = duplicates;
  }

  @Nullable Obstacle lockedKey() {
    if (batch.transaction() == null) {
      return null;
    }
    // Locks are checked before the row is read. Otherwise the waiting read's entry in the timestamp
    // cache would push the holder's commit above S, and the waiter would end up finding a version
    // newer than its own S.
    for (Request request : batch.requests()) {
      if (request instanceof Request.PointWrite write && write.ofSnapshot()) {
        return null; // Its evaluation tells whether it wants the row.
      }
      if (request instanceof Request.Get get && mustQueue(get)) {
        return Obstacle.lock(get.key(), get.lock(), isUndecided(get), get.waitPolicy());
      }
      Obstacle writer = request instanceof Request.Get get ? awaitedWriterOfDuplicate(get) : null;
      if (writer != null) {
        return writer;
      }
      if (request instanceof Request.Scan scan && scan.lock().isSpeculative()) {
        List<Key> points =
            scan.spans().all().stream().filter(KeySpan::isPoint).map(KeySpan::start).toList();
        Key key = firstBlocked(points, scan.lock());
        if (key != null) {
          return Obstacle.lock(key, scan.lock(), false, scan.waitPolicy());
        }
      }
    }
    Obstacle beforeWrite = lockedAmong(writtenKeys, LockStrength.NO_KEY_EXCLUSIVE);
    if (beforeWrite != null && isDuplicate(beforeWrite.key())) {
      return duplicates.at(beforeWrite.key(), WaitPolicy.WAIT);
    }
    if (beforeWrite != null || writtenKeys.isEmpty()) {
      return beforeWrite;
    }
    List<Key> deleted = new ArrayList<>();
    for (Request request : batch.requests()) {
      if (request instanceof Request.Delete delete) {
        deleted.add(delete.key());
      }
    }
    return lockedAmong(deleted, LockStrength.EXCLUSIVE);
  }

  /// Returns the first write that a prepared lock forbids. [#lockedKey] lets some writes pass that
  /// it expects to have no effect, but this makes no exception.
  ///
  /// @param ofProgram the strength that a write program needs
  @Nullable Obstacle preparedLock(LockStrength ofProgram) {
    if (writtenKeys.isEmpty() || !replica.concurrency().hasPrepared()) {
      return null;
    }
    for (Request request : batch.requests()) {
      LockStrength strength =
          request instanceof Request.PointWrite
              ? ofProgram
              : request instanceof Request.Delete
                  ? LockStrength.EXCLUSIVE
                  : LockStrength.NO_KEY_EXCLUSIVE;
      Key key = request.span().start();
      if (WriteEvaluation.isWrite(request)
          && replica.concurrency().isBlockedByPrepared(header().id(), key, strength)) {
        return Obstacle.lock(key, strength, true, WaitPolicy.WAIT);
      }
    }
    return null;
  }

  private boolean mustQueue(Request.Get get) {
    if (get.lock() == LockStrength.NONE
        || get.waitPolicy() == WaitPolicy.SKIP_LOCKED
        || firstBlocked(List.of(get.key()), get.lock()) == null) {
      return false;
    }
    MvccReader reader = replica.reader();
    return switch (get.condition()) {
      case ALWAYS -> true;
      // A statement of several rows first reads without waiting. It needs its entries in the
      // timestamp cache, which keep the holder's other changes out of its snapshot.
      case IF_PRESENT, IF_SAME_ROW ->
          get.waitPolicy() == WaitPolicy.WAIT
              && isPresent(reader, get.key(), header().readTimestamp())
              && !hasDeparted(reader, get.key());
      case IF_ABSENT -> reader.newest(get.key()) == null && announced(reader, get.key()) == null;
    };
  }

  /// The evaluation would make a check of a taken key queue for the row's intent like a writer, and
  /// so behind the transactions that wait for that intent already.
  private @Nullable Obstacle awaitedWriterOfDuplicate(Request.Get get) {
    return get.condition() == LockCondition.IF_ABSENT
            && get.waitPolicy() == WaitPolicy.WAIT
            && duplicates.isIntentAwaited(get.key())
            && announced(replica.reader(), get.key()) == null
            && isPresent(replica.reader(), get.key(), header().readTimestamp())
        ? duplicates.at(get.key(), WaitPolicy.WAIT)
        : null;
  }

  /// Whether only evaluation shows which keys the request locks. A lock that it gets by waiting
  /// before then must not outlast the request, nor be held while it waits for an earlier key.
  private static boolean isUndecided(Request request) {
    return (request instanceof Request.Get get && get.condition() != LockCondition.ALWAYS)
        || (request instanceof Request.Scan scan
            && scan.lock().compareTo(LockStrength.SPECULATIVE) > 0);
  }

  boolean hasUndecided() {
    return batch.requests().stream().anyMatch(BlockingLocks::isUndecided);
  }

  @Nullable Obstacle lockedAmong(List<Key> written, LockStrength strength) {
    Key key = written.isEmpty() ? null : firstBlocked(written, strength);
    return key == null ? null : Obstacle.lock(key, strength, true, WaitPolicy.WAIT);
  }

  @Nullable Key firstBlocked(List<Key> keys, LockStrength strength) {
    return replica.concurrency().firstBlocked(header().id(), keys, strength);
  }

  private boolean hasDeparted(MvccReader reader, Key key) {
    Version newest = reader.newest(key);
    Timestamp at = header().readTimestamp();
    Version announced = announced(reader, key);
    if (announced != null
        && announced.timestamp().isAfter(at)
        && attempt.rowOutcomes().by(key, announced) != null) {
      return true;
    }
    return newest != null
        && newest.timestamp().isAfter(at)
        && replica.services().intents().rowOutcomes().first(key, reader, at) != null;
  }

  /// Whether the batch inserts the key and will be refused, unless the row is deleted first.
  private boolean isDuplicate(Key key) {
    return batch.requests().stream()
            .anyMatch(it -> it instanceof Request.ConditionalPut put && put.key().equals(key))
        && (replica.reader().intent(key) == null || announced(replica.reader(), key) != null)
        && isPresent(replica.reader(), key, Timestamp.MAX);
  }

  private boolean isPresent(MvccReader reader, Key key, Timestamp at) {
    Version announced = announced(reader, key);
    return (announced == null || announced.timestamp().isAfter(at))
        ? ReadEvaluation.isPresent(reader, key, at)
        : announced.value() != null;
  }

  private @Nullable Version announced(MvccReader reader, Key key) {
    return attempt.announcedVersion(reader.intent(key));
  }

  private TransactionHeader header() {
    return Objects.requireNonNull(batch.transaction());
  }
}
