package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.intents.IntentIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Which latches a batch takes: everything that its evaluation reads or writes.
public final class LatchSpans {
  private LatchSpans() {}

  public static List<LatchSpan> of(BatchRequest batch, IntentIndex intents) {
    List<LatchSpan> spans = new ArrayList<>(batch.requests().size() + 1);
    boolean releasesLocks = false;
    for (Request request : batch.requests()) {
      add(batch, request, intents, spans);
      releasesLocks |= request instanceof Request.ReleaseLocks;
    }
    if (releasesLocks) {
      spans.add(ofLockRelease(batch.range()));
    }
    return spans;
  }

  /// Keeps locks from being released during a handover, since the next leaseholder would still hold
  /// them.
  public static LatchSpan ofLockRelease(RangeId range) {
    return LatchSpan.read(KeySpan.of(LocalKeys.leftLocks(range)));
  }

  /// [BatchCheck] has made sure that the requests which need a transaction have one.
  private static TransactionId own(@Nullable TransactionHeader transaction) {
    return Objects.requireNonNull(transaction).id();
  }

  private static void add(
      BatchRequest batch, Request request, IntentIndex intents, List<LatchSpan> spans) {
    TransactionHeader transaction = batch.transaction();
    switch (request) {
      case Request.Get _,
          Request.Refresh _,
          Request.PrepareLock _,
          Request.LockPredicate _,
          Request.QueryIntent _,
          Request.MetaGet _,
          Request.MetaScan _ ->
          spans.add(LatchSpan.read(request.span()));
      case Request.Scan scan -> scan.guarded().forEach(span -> spans.add(LatchSpan.read(span)));
      case Request.Write _, Request.PointWrite _, Request.MetaPut _ ->
          spans.add(LatchSpan.write(request.span()));
      case Request.WriteRun run -> spans.addAll(RunLatches.of(run, own(transaction), intents));
      case Request.ResolveIntent resolve ->
          spans.add(RunLatches.widened(resolve.span(), resolve.transaction(), intents));
      case Request.TrimIntents trim ->
          spans.add(RunLatches.widened(trim.span(), own(transaction), intents));
      case Request.EndTransaction end -> {
        if (transaction != null) {
          spans.add(LatchSpan.write(LocalKeys.record(end.anchor(), transaction.id())));
        }
        if (end.form() instanceof CommitForm.OnePhase form && !form.readsElsewhere()) {
          form.reads().forEach(read -> spans.add(LatchSpan.read(read)));
        }
      }
      case Request.PushTransaction push ->
          spans.add(LatchSpan.write(LocalKeys.record(push.anchor(), push.pushee())));
      case Request.RecoverTransaction recover ->
          spans.add(LatchSpan.write(LocalKeys.record(recover.anchor(), recover.transaction())));
      case Request.ReopenTransaction reopen ->
          spans.add(LatchSpan.write(LocalKeys.record(reopen.anchor(), reopen.transaction())));
      case Request.DecidePrepared decide ->
          spans.add(LatchSpan.write(LocalKeys.record(decide.anchor(), decide.transaction())));
      case Request.RemoveRecord remove ->
          spans.add(LatchSpan.write(LocalKeys.record(remove.anchor(), remove.transaction())));
      case Request.HeartbeatTransaction heartbeat -> {
        Key record = LocalKeys.record(heartbeat.anchor(), heartbeat.transaction());
        spans.add(LatchSpan.read(KeySpan.of(record)));
      }
      case Request.ReleaseLocks _ -> {} // one latch for all of the batch
      case Request.Split _, Request.Merge _, Request.TransferLease _, Request.Upkeep _ -> {}
    }
  }
}
