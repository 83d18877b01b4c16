package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.TransactionRetryException;
import io.massifdb.txnlayer.routing.Cancellation;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides whether the gateway or a leaseholder draws a transaction's next snapshot, by which of
/// them is likely to be nearer to the oracle (ADR 0143). Confined to the transaction's thread.
final class RangeDraws {
  /// More requests may not fit into one batch.
  private static final int REQUESTS_MAX = 1_000;

  private final TransactionContext context;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final HeldLocks locks;

  RangeDraws(TransactionContext context, Timestamps timestamps, WriteSet writes, HeldLocks locks) {
    this.context = context;
    this.timestamps = timestamps;
    this.writes = writes;
    this.locks = locks;
  }

  /// Returns whether the gateway should draw before it calls the key's range.
  boolean isOracleNearer(Key key) {
    RangeSender sender = context.gateway.sender();
    return sender.isOracleHere() || isOracleNearer(sender.leaseholderDistanceNanos(key));
  }

  /// If the oracle is less than half as far as the leaseholder, then it is farther from there.
  private boolean isOracleNearer(long leaseholderNanos) {
    if (leaseholderNanos < RangeSender.DISTANT_NANOS) {
      return false;
    }
    long oracleNanos = context.gateway.sender().oracleDistanceNanos();
    return oracleNanos >= 0 && 2 * oracleNanos < leaseholderNanos;
  }

  /// Like [#offer(KeySpan, int)], for all keys of the requests.
  @Nullable TransactionHeader offer(List<Request> requests, int position) {
    return timestamps.isRangeDrawDue() && requests.size() <= REQUESTS_MAX
        ? offer(requests.stream().map(Request::span).reduce(KeySpan::hull).orElseThrow(), position)
        : null;
  }

  /// Returns a header that leaves the snapshot to the range of the span, or null if the gateway
  /// should draw it. A transaction without an id gets a spare one.
  @Nullable TransactionHeader offer(KeySpan span, int position) {
    if (!timestamps.isRangeDrawDue()) {
      return null;
    }
    RangeSender sender = context.gateway.sender();
    RangeLocation range = sender.cache().find(span.start());
    long distance = sender.leaseholderDistanceNanos(span.start());
    if (range == null
        || !range.descriptor().span().contains(span)
        || distance < RangeSender.DISTANT_NANOS
        || isOracleNearer(distance)
        || !timestamps.beginWithSpareId()) {
      return null;
    }
    TransactionHeader last = writes.lastHeader();
    return new TransactionHeader(
            last.id(), last.anchor(), last.gateway(), last.readTimestamp(), position)
        .needingSnapshot();
  }

  /// Returns the header for reads, which must be sent through this class.
  TransactionHeader header(List<Request> reads, int position) {
    TransactionHeader offered = offer(reads, position);
    return offered != null ? offered : writes.header(position);
  }

  /// Like [RangeSender#sendToOneRange], for reads. It adopts a snapshot that the range has drawn.
  SendOutcome sendToOneRange(
      TransactionHeader header,
      List<Request> reads,
      Deadline deadline,
      @Nullable Cancellation cancellation) {
    RangeSender sender = context.gateway.sender();
    if (!header.needsSnapshot()) {
      return sender.sendToOneRange(header, reads, deadline, cancellation);
    }
    SendOutcome outcome = tryAtRange(header, reads, deadline, cancellation);
    return outcome != null
        ? outcome
        : sender.sendToOneRange(header.at(timestamps.read()), reads, deadline, cancellation);
  }

  /// Like [RangeSender#sendAcross]. It adopts a snapshot that the range has drawn for reads.
  List<RoutedAnswer> sendAcross(
      TransactionHeader header,
      List<Request> requests,
      Duration budget,
      @Nullable Cancellation cancellation) {
    RangeSender sender = context.gateway.sender();
    if (!header.needsSnapshot()) {
      return sender.sendAcross(header, requests, budget, cancellation);
    }
    SendOutcome outcome =
        tryAtRange(header, requests, Deadline.in(context.gateway.clock(), budget), cancellation);
    if (outcome == null || outcome instanceof SendOutcome.Split) {
      return sender.sendAcross(header.at(timestamps.read()), requests, budget, cancellation);
    }
    List<RoutedAnswer> routed = new ArrayList<>(requests.size());
    for (Answer answer : RangeSender.toAnswers(outcome, requests.size())) {
      routed.add(new RoutedAnswer(routed.size(), requests.get(routed.size()), answer));
    }
    return routed;
  }

  /// Returns null if the reads must be sent with the transaction's own snapshot: an earlier round
  /// has brought one, or the range has refused to draw.
  private @Nullable SendOutcome tryAtRange(
      TransactionHeader header,
      List<Request> reads,
      Deadline deadline,
      @Nullable Cancellation cancellation) {
    if (!timestamps.needsSnapshot()) {
      return null;
    }
    SendOutcome outcome =
        context.gateway.sender().sendToOneRange(header, reads, deadline, cancellation);
    if (outcome instanceof SendOutcome.Answered(var _, boolean _, Timestamp drawn)) {
      if (drawn == null) {
        return null;
      }
      try {
        timestamps.adopt(drawn);
      } catch (TransactionRetryException beyondLease) {
        reads.forEach(this::noteLock); // so that the rollback releases them
        throw beyondLease;
      }
    }
    return outcome;
  }

  private void noteLock(Request read) {
    LockStrength lock =
        switch (read) {
          case Request.Get get -> get.lock();
          case Request.Scan scan -> scan.lock();
          default -> LockStrength.NONE;
        };
    if (lock != LockStrength.NONE && !lock.isSpeculative()) {
      locks.asked(read.span(), lock);
    }
  }
}
