package io.massifdb.txnlayer.routing;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Request;
import java.util.List;

/// Helpers for splitting requests at range boundaries and packing them into batches.
final class Pieces {
  /// A Raft command is at most 4 MiB; keys, sequences and framing fit into the difference.
  static final long BATCH_BYTES_MAX = 3_500_000;

  static final int BATCH_REQUESTS_MAX = 20_000;

  private Pieces() {}

  /// A request, or a piece of one, that lies in one range.
  record Piece(int index, Request request) {}

  /// Restricts a request to a part of its span. Point requests are never split.
  static Request clip(Request request, KeySpan part) {
    if (request.span().equals(part)) {
      return request;
    }
    return switch (request) {
      case Request.Refresh refresh -> refresh.over(part);
      case Request.PrepareLock lock -> lock.over(part);
      case Request.LockPredicate lock -> lock.over(part);
      case Request.ResolveIntent resolve ->
          new Request.ResolveIntent(part, resolve.transaction(), resolve.committedAt());
      case Request.TrimIntents trim -> new Request.TrimIntents(part, trim.above(), trim.upTo());
      case Request.ReleaseLocks release ->
          new Request.ReleaseLocks(part, release.goesOn(), release.kept());
      case Request.Scan scan -> clipScan(scan, part);
      case Request.MetaScan scan -> new Request.MetaScan(part, scan.reverse(), scan.limit());
      case Request.Upkeep.KeepHistory keep ->
          new Request.Upkeep.KeepHistory(part, keep.at(), keep.heldSince());
      case Request.Upkeep.MeasureSpan _ -> new Request.Upkeep.MeasureSpan(part);
      case Request.Upkeep.ClearSpan clear ->
          new Request.Upkeep.ClearSpan(part, clear.droppedAt(), clear.hurried());
      case Request.Get _,
          Request.Put _,
          Request.ConditionalPut _,
          Request.Delete _,
          Request.Lock _,
          Request.WriteRun _,
          Request.PointWrite _,
          Request.EndTransaction _,
          Request.PushTransaction _,
          Request.QueryIntent _,
          Request.RecoverTransaction _,
          Request.HeartbeatTransaction _,
          Request.RemoveRecord _,
          Request.DecidePrepared _,
          Request.ReopenTransaction _,
          Request.MetaGet _,
          Request.MetaPut _,
          Request.Split _,
          Request.Merge _,
          Request.TransferLease _,
          Request.Upkeep.CloseTimestamps _,
          Request.Upkeep.Ingest _,
          Request.Upkeep.Erase _,
          Request.Upkeep.AnnounceCommit _,
          Request.Upkeep.DelegatedCommit _,
          Request.Upkeep.ReadChanges _,
          Request.Upkeep.Unsplit _,
          Request.Upkeep.ChangeVoters _,
          Request.Upkeep.Merging _ ->
          throw new AssertionError("a point request was cut: " + request);
    };
  }

  private static Request clipScan(Request.Scan scan, KeySpan part) {
    if (!scan.spans().isSingle()) {
      throw new AssertionError("a scan of several spans was cut: " + scan.spans());
    }
    List<KeyValue> overlay =
        scan.overlay().stream().filter(pair -> part.contains(pair.key())).toList();
    return new Request.Scan(
        part,
        scan.reverse(),
        scan.program(),
        scan.rowLimit(),
        scan.byteLimit(),
        scan.lock(),
        scan.waitPolicy(),
        overlay);
  }

  /// Returns whether resending the request after a lost reply has the same effect and gets a
  /// correct answer (R9).
  static boolean isIdempotent(Request request) {
    return switch (request) {
      // A compare-and-set that succeeded looks like a conflict the second time; administrative
      // requests act on whatever they find.
      case Request.MetaPut _, Request.Split _, Request.Merge _, Request.TransferLease _ -> false;
      case Request.Upkeep _ -> true;
      case Request.Get _,
          Request.Scan _,
          Request.Refresh _,
          Request.PrepareLock _,
          Request.LockPredicate _,
          Request.Put _,
          Request.ConditionalPut _,
          Request.Delete _,
          Request.Lock _,
          Request.WriteRun _,
          Request.PointWrite _,
          Request.EndTransaction _,
          Request.PushTransaction _,
          Request.QueryIntent _,
          Request.RecoverTransaction _,
          Request.HeartbeatTransaction _,
          Request.ResolveIntent _,
          Request.TrimIntents _,
          Request.RemoveRecord _,
          Request.DecidePrepared _,
          Request.ReopenTransaction _,
          Request.ReleaseLocks _,
          Request.MetaGet _,
          Request.MetaScan _ ->
          true;
    };
  }

  /// Estimates how many bytes the request adds to a command.
  static long bytesOf(Request request) {
    return switch (request) {
      case Request.Put put -> put.key().length() + put.value().length + 48L;
      case Request.ConditionalPut put -> put.key().length() + put.value().length + 48L;
      case Request.PointWrite write -> write.key().length() + write.program().length + 48L;
      case Request.MetaPut put -> 64L + (put.value() == null ? 0 : put.value().length);
      case Request.Scan scan -> 64L * (scan.spans().all().size() + scan.overlay().size());
      case Request.WriteRun run -> run.writes().stream().mapToLong(WriteRuns::bytesOf).sum();
      case Request.EndTransaction _ -> 64L;
      case Request.Get _,
          Request.Refresh _,
          Request.PrepareLock _,
          Request.LockPredicate _,
          Request.Delete _,
          Request.Lock _,
          Request.PushTransaction _,
          Request.QueryIntent _,
          Request.RecoverTransaction _,
          Request.HeartbeatTransaction _,
          Request.ResolveIntent _,
          Request.TrimIntents _,
          Request.RemoveRecord _,
          Request.DecidePrepared _,
          Request.ReopenTransaction _,
          Request.ReleaseLocks _,
          Request.MetaGet _,
          Request.MetaScan _,
          Request.Split _,
          Request.Merge _,
          Request.TransferLease _,
          Request.Upkeep _ ->
          48L + request.span().start().length();
    };
  }
}
