package io.massifdb.kvapi.codec;

import com.google.protobuf.ByteString;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.CoordinatorStatus;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockCondition;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.MetaCounter;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.proto.KvProto;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Encodes and decodes [Request] and [CommitForm].
final class RequestCodec {
  private RequestCodec() {}

  static KvProto.Request toProto(Request request) {
    KvProto.Request.Builder builder = KvProto.Request.newBuilder();
    switch (request) {
      case Request.Get get -> builder.setGet(get(get));
      case Request.Scan scan -> builder.setScan(scan(scan));
      case Request.Refresh refresh -> builder.setRefresh(refresh(refresh));
      case Request.Put put -> builder.setPut(WriteCodec.put(put));
      case Request.Lock lock -> builder.setLock(WriteCodec.lock(lock));
      case Request.WriteRun run -> builder.setWriteRun(WriteCodec.run(run));
      case Request.ConditionalPut put ->
          builder.setConditionalPut(
              KvProto.ConditionalPut.newBuilder()
                  .setKey(PartsCodec.bytes(put.key()))
                  .setValue(PartsCodec.bytes(put.value()))
                  .setSequence(put.sequence()));
      case Request.Delete delete -> builder.setDelete(WriteCodec.delete(delete));
      case Request.PointWrite write ->
          builder.setPointWrite(
              KvProto.PointWrite.newBuilder()
                  .setKey(PartsCodec.bytes(write.key()))
                  .setProgram(PartsCodec.bytes(write.program()))
                  .setOfSnapshot(write.ofSnapshot())
                  .setSequence(write.sequence()));
      case Request.EndTransaction end -> builder.setEndTransaction(end(end));
      case Request.PushTransaction push ->
          builder.setPushTransaction(
              KvProto.PushTransaction.newBuilder()
                  .setAnchor(PartsCodec.bytes(push.anchor()))
                  .setPushee(push.pushee().begin().value())
                  .setPushTo(push.pushTo().value())
                  .setMayAbort(push.mayAbort())
                  .setCoordinator(coordinatorStatus(push.coordinator())));
      case Request.QueryIntent query ->
          builder.setQueryIntent(
              KvProto.QueryIntent.newBuilder()
                  .setKey(PartsCodec.bytes(query.key()))
                  .setTransaction(query.transaction().begin().value())
                  .setSequence(query.sequence())
                  .setAt(query.at().value()));
      case Request.RecoverTransaction recover ->
          builder.setRecoverTransaction(
              KvProto.RecoverTransaction.newBuilder()
                  .setAnchor(PartsCodec.bytes(recover.anchor()))
                  .setTransaction(recover.transaction().begin().value())
                  .setStagedAt(recover.stagedAt().value())
                  .setAllInPlace(recover.allInPlace()));
      case Request.HeartbeatTransaction heartbeat ->
          builder.setHeartbeatTransaction(
              KvProto.HeartbeatTransaction.newBuilder()
                  .setAnchor(PartsCodec.bytes(heartbeat.anchor()))
                  .setTransaction(heartbeat.transaction().begin().value()));
      case Request.ResolveIntent resolve -> builder.setResolveIntent(resolve(resolve));
      case Request.TrimIntents trim ->
          builder.setTrimIntents(
              KvProto.TrimIntents.newBuilder()
                  .setSpan(PartsCodec.span(trim.span()))
                  .setAbove(trim.above())
                  .setUpTo(trim.upTo()));
      case Request.LockPredicate lock -> builder.setLockPredicate(predicate(lock));
      case Request.PrepareLock lock ->
          builder.setPrepareLock(
              KvProto.PrepareLock.newBuilder()
                  .setSpan(PartsCodec.span(lock.span()))
                  .setStrength(lock(lock.strength()))
                  .setPatient(lock.patient()));
      case Request.ReopenTransaction reopen ->
          builder.setReopenTransaction(
              KvProto.ReopenTransaction.newBuilder()
                  .setAnchor(PartsCodec.bytes(reopen.anchor()))
                  .setTransaction(reopen.transaction().begin().value())
                  .setAt(reopen.at().value())
                  .setLacksWrite(reopen.lacksWrite()));
      case Request.DecidePrepared decide -> builder.setDecidePrepared(decide(decide));
      case Request.RemoveRecord remove ->
          builder.setRemoveRecord(
              KvProto.RemoveRecord.newBuilder()
                  .setAnchor(PartsCodec.bytes(remove.anchor()))
                  .setTransaction(remove.transaction().begin().value()));
      case Request.ReleaseLocks release ->
          builder
              .setReleaseLocks(PartsCodec.span(release.span()))
              .setGoesOn(release.goesOn())
              .setKeptLock(lock(release.kept()));
      case Request.MetaGet get -> builder.setMetaGet(PartsCodec.bytes(get.key()));
      case Request.MetaScan scan ->
          builder.setMetaScan(
              KvProto.MetaScan.newBuilder()
                  .setSpan(PartsCodec.span(scan.span()))
                  .setReverse(scan.reverse())
                  .setLimit(scan.limit()));
      case Request.MetaPut put -> builder.setMetaPut(metaPut(put));
      case Request.Split split when split.byHand() ->
          builder.setSplit(PartsCodec.bytes(split.at()));
      case Request.Split split -> builder.setSplitBySize(PartsCodec.bytes(split.at()));
      case Request.Merge merge -> builder.setMerge(PartsCodec.bytes(merge.key()));
      case Request.TransferLease transfer ->
          builder.setTransferLease(
              KvProto.TransferLease.newBuilder()
                  .setKey(PartsCodec.bytes(transfer.key()))
                  .setTarget(transfer.target().value()));
      case Request.Upkeep upkeep -> UpkeepCodec.put(upkeep, builder);
    }
    return builder.build();
  }

  static Request of(KvProto.Request request) {
    return switch (request.getKindCase()) {
      case GET -> {
        KvProto.Get get = request.getGet();
        yield new Request.Get(
            PartsCodec.key(get.getKey()),
            lock(get.getLock(), get.getSpeculative(), get.getSpeculativeShared()),
            wait(get.getWaitPolicy()),
            condition(get));
      }
      case SCAN -> scan(request.getScan());
      case REFRESH -> {
        KvProto.Refresh refresh = request.getRefresh();
        yield new Request.Refresh(
            PartsCodec.span(refresh.getSpan()),
            new Timestamp(refresh.getFrom()),
            new Timestamp(refresh.getTo()),
            refresh.getOfLock(),
            refresh.getPatient(),
            refresh.hasProgram()
                ? new ScanFilter(refresh.getProgram().toByteArray(), refresh.getWholeRows())
                : null);
      }
      case PUT -> WriteCodec.put(request.getPut());
      case LOCK -> WriteCodec.lock(request.getLock());
      case WRITE_RUN -> WriteCodec.run(request.getWriteRun());
      case CONDITIONAL_PUT -> {
        KvProto.ConditionalPut put = request.getConditionalPut();
        yield new Request.ConditionalPut(
            PartsCodec.key(put.getKey()), put.getValue().toByteArray(), put.getSequence());
      }
      case DELETE -> WriteCodec.delete(request.getDelete());
      case POINT_WRITE -> {
        KvProto.PointWrite write = request.getPointWrite();
        yield new Request.PointWrite(
            PartsCodec.key(write.getKey()),
            write.getProgram().toByteArray(),
            write.getSequence(),
            write.getOfSnapshot());
      }
      case END_TRANSACTION -> end(request.getEndTransaction());
      case PUSH_TRANSACTION -> {
        KvProto.PushTransaction push = request.getPushTransaction();
        yield new Request.PushTransaction(
            PartsCodec.key(push.getAnchor()),
            PartsCodec.transaction(push.getPushee()),
            new Timestamp(push.getPushTo()),
            push.getMayAbort(),
            coordinatorStatus(push.getCoordinator()));
      }
      case QUERY_INTENT -> {
        KvProto.QueryIntent query = request.getQueryIntent();
        yield new Request.QueryIntent(
            PartsCodec.key(query.getKey()),
            PartsCodec.transaction(query.getTransaction()),
            query.getSequence(),
            new Timestamp(query.getAt()));
      }
      case RECOVER_TRANSACTION -> {
        KvProto.RecoverTransaction recover = request.getRecoverTransaction();
        yield new Request.RecoverTransaction(
            PartsCodec.key(recover.getAnchor()),
            PartsCodec.transaction(recover.getTransaction()),
            new Timestamp(recover.getStagedAt()),
            recover.getAllInPlace());
      }
      case HEARTBEAT_TRANSACTION -> {
        KvProto.HeartbeatTransaction heartbeat = request.getHeartbeatTransaction();
        yield new Request.HeartbeatTransaction(
            PartsCodec.key(heartbeat.getAnchor()),
            PartsCodec.transaction(heartbeat.getTransaction()));
      }
      case RESOLVE_INTENT -> {
        KvProto.ResolveIntent resolve = request.getResolveIntent();
        yield new Request.ResolveIntent(
            PartsCodec.span(resolve.getSpan()),
            PartsCodec.transaction(resolve.getTransaction()),
            resolve.hasCommittedAt() ? new Timestamp(resolve.getCommittedAt()) : null);
      }
      case TRIM_INTENTS -> {
        KvProto.TrimIntents trim = request.getTrimIntents();
        yield new Request.TrimIntents(
            PartsCodec.span(trim.getSpan()), trim.getAbove(), trim.getUpTo());
      }
      case REMOVE_RECORD -> {
        KvProto.RemoveRecord remove = request.getRemoveRecord();
        yield new Request.RemoveRecord(
            PartsCodec.key(remove.getAnchor()), PartsCodec.transaction(remove.getTransaction()));
      }
      case LOCK_PREDICATE -> {
        KvProto.LockPredicate lock = request.getLockPredicate();
        yield new Request.LockPredicate(
            PartsCodec.span(lock.getSpan()),
            new Timestamp(lock.getFrom()),
            lock.hasProgram()
                ? new ScanFilter(lock.getProgram().toByteArray(), lock.getWholeRows())
                : null);
      }
      case PREPARE_LOCK -> {
        KvProto.PrepareLock lock = request.getPrepareLock();
        yield new Request.PrepareLock(
            PartsCodec.span(lock.getSpan()), lock(lock.getStrength()), lock.getPatient());
      }
      case REOPEN_TRANSACTION -> {
        KvProto.ReopenTransaction reopen = request.getReopenTransaction();
        yield new Request.ReopenTransaction(
            PartsCodec.key(reopen.getAnchor()),
            PartsCodec.transaction(reopen.getTransaction()),
            new Timestamp(reopen.getAt()),
            reopen.getLacksWrite());
      }
      case DECIDE_PREPARED -> decide(request.getDecidePrepared());
      case RELEASE_LOCKS ->
          new Request.ReleaseLocks(
              PartsCodec.span(request.getReleaseLocks()),
              request.getGoesOn(),
              lock(request.getKeptLock()));
      case META_GET -> new Request.MetaGet(PartsCodec.key(request.getMetaGet()));
      case META_SCAN -> {
        KvProto.MetaScan scan = request.getMetaScan();
        yield new Request.MetaScan(
            PartsCodec.span(scan.getSpan()), scan.getReverse(), scan.getLimit());
      }
      case META_PUT -> {
        KvProto.MetaPut put = request.getMetaPut();
        yield new Request.MetaPut(
            PartsCodec.key(put.getKey()),
            put.hasValue() ? put.getValue().toByteArray() : null,
            put.hasExpected() ? put.getExpected().toByteArray() : null,
            put.hasCounter()
                ? new MetaCounter(
                    put.getCounter().getLowest(),
                    put.getCounter().getHighest(),
                    put.getCounter().getAdds(),
                    put.getCounter().getAhead())
                : null);
      }
      case SPLIT -> new Request.Split(PartsCodec.key(request.getSplit()));
      case SPLIT_BY_SIZE -> new Request.Split(PartsCodec.key(request.getSplitBySize()), false);
      case MERGE -> new Request.Merge(PartsCodec.key(request.getMerge()));
      case TRANSFER_LEASE -> {
        KvProto.TransferLease transfer = request.getTransferLease();
        yield new Request.TransferLease(
            PartsCodec.key(transfer.getKey()), new NodeId(transfer.getTarget()));
      }
      case CLOSE_TIMESTAMPS -> UpkeepCodec.of(request.getCloseTimestamps());
      case ERASE -> ErasureCodec.of(request.getErase());
      case INGEST -> UpkeepCodec.of(request.getIngest());
      case READ_CHANGES -> ChangesCodec.of(request.getReadChanges());
      case KEEP_HISTORY -> ChangesCodec.of(request.getKeepHistory());
      case CLEAR_SPAN -> UpkeepCodec.of(request.getClearSpan());
      case ANNOUNCE_COMMIT -> UpkeepCodec.of(request.getAnnounceCommit());
      case DELEGATED_COMMIT -> UpkeepCodec.of(request.getDelegatedCommit());
      case MEASURE_SPAN ->
          new Request.Upkeep.MeasureSpan(PartsCodec.span(request.getMeasureSpan()));
      case MERGING -> UpkeepCodec.of(request.getMerging());
      case CHANGE_VOTERS -> UpkeepCodec.of(request.getChangeVoters());
      case RELEASE_BORDER -> new Request.Upkeep.Unsplit(PartsCodec.key(request.getReleaseBorder()));
      case KIND_NOT_SET -> throw new MalformedMessageException("request of unknown kind");
    };
  }

  private static int coordinatorStatus(CoordinatorStatus standing) {
    return switch (standing) {
      case ALIVE -> 0;
      case UNREACHABLE -> 1;
      case ENDED -> 2;
      case SILENT -> 3;
    };
  }

  private static CoordinatorStatus coordinatorStatus(int number) {
    return switch (number) {
      case 0 -> CoordinatorStatus.ALIVE;
      case 1 -> CoordinatorStatus.UNREACHABLE;
      case 2 -> CoordinatorStatus.ENDED;
      case 3 -> CoordinatorStatus.SILENT;
      default -> throw new MalformedMessageException("unknown standing of a coordinator");
    };
  }

  private static KvProto.Scan scan(Request.Scan scan) {
    KvProto.Scan.Builder builder =
        KvProto.Scan.newBuilder()
            .setSpan(PartsCodec.span(scan.spans().all().getFirst()))
            .setReverse(scan.reverse())
            .setRowLimit(scan.rowLimit())
            .setFollowsRows(scan.followsRows())
            .setByteLimit(scan.byteLimit())
            .setLock(lock(scan.lock()))
            .setSpeculative(scan.lock() == LockStrength.SPECULATIVE)
            .setSpeculativeShared(scan.lock() == LockStrength.SPECULATIVE_SHARED)
            .setWaitPolicy(wait(scan.waitPolicy()));
    byte[] program = scan.program();
    if (program != null) {
      builder.setProgram(PartsCodec.bytes(program));
    }
    byte[] rowKeys = scan.rowKeys();
    if (rowKeys != null) {
      builder.setRowKeys(PartsCodec.bytes(rowKeys));
    }
    for (KeyValue pair : scan.overlay()) {
      builder.addOverlay(PartsCodec.pair(pair));
    }
    List<KeySpan> spans = scan.spans().all();
    for (KeySpan further : spans.subList(1, spans.size())) {
      builder.addFurtherSpans(PartsCodec.span(further));
    }
    return builder.build();
  }

  private static KeySpans spans(KvProto.Scan scan) {
    List<KeySpan> spans = new ArrayList<>();
    spans.add(PartsCodec.span(scan.getSpan()));
    spans.addAll(PartsCodec.spans(scan.getFurtherSpansList()));
    return new KeySpans(spans);
  }

  private static KvProto.Refresh.Builder refresh(Request.Refresh refresh) {
    KvProto.Refresh.Builder builder =
        KvProto.Refresh.newBuilder()
            .setSpan(PartsCodec.span(refresh.span()))
            .setFrom(refresh.from().value())
            .setTo(refresh.to().value())
            .setOfLock(refresh.ofLock())
            .setPatient(refresh.patient());
    ScanFilter filter = refresh.filter();
    return filter == null
        ? builder
        : builder.setProgram(PartsCodec.bytes(filter.program())).setWholeRows(filter.wholeRows());
  }

  private static KvProto.LockPredicate.Builder predicate(Request.LockPredicate lock) {
    KvProto.LockPredicate.Builder builder =
        KvProto.LockPredicate.newBuilder()
            .setSpan(PartsCodec.span(lock.span()))
            .setFrom(lock.from().value());
    ScanFilter filter = lock.filter();
    return filter == null
        ? builder
        : builder.setProgram(PartsCodec.bytes(filter.program())).setWholeRows(filter.wholeRows());
  }

  private static Request.Scan scan(KvProto.Scan scan) {
    return new Request.Scan(
        spans(scan),
        scan.getReverse(),
        scan.hasProgram() ? scan.getProgram().toByteArray() : null,
        scan.getRowLimit(),
        scan.getByteLimit(),
        lock(scan.getLock(), scan.getSpeculative(), scan.getSpeculativeShared()),
        wait(scan.getWaitPolicy()),
        PartsCodec.pairs(scan.getOverlayList()),
        scan.hasRowKeys() ? scan.getRowKeys().toByteArray() : null,
        scan.getFollowsRows());
  }

  private static KvProto.ResolveIntent resolve(Request.ResolveIntent resolve) {
    KvProto.ResolveIntent.Builder builder =
        KvProto.ResolveIntent.newBuilder()
            .setSpan(PartsCodec.span(resolve.span()))
            .setTransaction(resolve.transaction().begin().value());
    Timestamp committedAt = resolve.committedAt();
    if (committedAt != null) {
      builder.setCommittedAt(committedAt.value());
    }
    return builder.build();
  }

  private static KvProto.MetaPut metaPut(Request.MetaPut put) {
    KvProto.MetaPut.Builder builder =
        KvProto.MetaPut.newBuilder().setKey(PartsCodec.bytes(put.key()));
    byte @Nullable [] value = put.value();
    if (value != null) {
      builder.setValue(PartsCodec.bytes(value));
    }
    byte @Nullable [] expected = put.expected();
    if (expected != null) {
      builder.setExpected(PartsCodec.bytes(expected));
    }
    MetaCounter counter = put.counter();
    if (counter != null) {
      builder.setCounter(
          KvProto.MetaCounter.newBuilder()
              .setLowest(counter.lowest())
              .setHighest(counter.highest())
              .setAdds(counter.adds())
              .setAhead(counter.ahead()));
    }
    return builder.build();
  }

  private static KvProto.EndTransaction end(Request.EndTransaction end) {
    KvProto.EndTransaction.Builder builder =
        KvProto.EndTransaction.newBuilder().setAnchor(PartsCodec.bytes(end.anchor()));
    switch (end.form()) {
      case CommitForm.OnePhase form -> {
        KvProto.OnePhase.Builder onePhase =
            KvProto.OnePhase.newBuilder()
                .setReadsElsewhere(form.readsElsewhere())
                .setExpiry(form.expiry().value());
        form.reads().forEach(span -> onePhase.addReads(PartsCodec.span(span)));
        builder.setOnePhase(onePhase);
      }
      case CommitForm.Stage form -> {
        KvProto.Stage.Builder stage = KvProto.Stage.newBuilder().setExpiry(form.expiry().value());
        form.writes().forEach(write -> stage.addWrites(PartsCodec.staged(write)));
        form.flushed().forEach(span -> stage.addFlushed(PartsCodec.span(span)));
        builder.setStage(stage);
      }
      case CommitForm.Pending() -> builder.setPrepare(KvProto.Prepare.getDefaultInstance());
      case CommitForm.Commit form -> {
        KvProto.Commit.Builder commit =
            KvProto.Commit.newBuilder().setAt(form.at().value()).setExpiry(form.expiry().value());
        form.writes().forEach(span -> commit.addWrites(PartsCodec.span(span)));
        builder.setCommit(commit);
      }
      case CommitForm.Prepared form -> {
        KvProto.Prepared.Builder prepared =
            KvProto.Prepared.newBuilder()
                .setListingKey(PartsCodec.bytes(form.listing().key()))
                .setListingValue(
                    ByteString.copyFrom(Objects.requireNonNull(form.listing().value())));
        form.spans().forEach(span -> prepared.addSpans(PartsCodec.span(span)));
        builder.setPrepared(prepared);
      }
      case CommitForm.Abort form -> {
        KvProto.Abort.Builder abort = KvProto.Abort.newBuilder();
        form.writes().forEach(span -> abort.addWrites(PartsCodec.span(span)));
        builder.setAbort(abort);
      }
    }
    return builder.build();
  }

  private static Request.EndTransaction end(KvProto.EndTransaction end) {
    CommitForm form =
        switch (end.getFormCase()) {
          case ONE_PHASE ->
              new CommitForm.OnePhase(
                  PartsCodec.spans(end.getOnePhase().getReadsList()),
                  end.getOnePhase().getReadsElsewhere(),
                  new Timestamp(end.getOnePhase().getExpiry()));
          case STAGE ->
              new CommitForm.Stage(
                  PartsCodec.staged(end.getStage().getWritesList()),
                  PartsCodec.spans(end.getStage().getFlushedList()),
                  new Timestamp(end.getStage().getExpiry()));
          case PREPARED ->
              new CommitForm.Prepared(
                  PartsCodec.spans(end.getPrepared().getSpansList()),
                  new KeyValue(
                      PartsCodec.key(end.getPrepared().getListingKey()),
                      end.getPrepared().getListingValue().toByteArray()));
          case PREPARE -> new CommitForm.Pending();
          case COMMIT ->
              new CommitForm.Commit(
                  new Timestamp(end.getCommit().getAt()),
                  PartsCodec.spans(end.getCommit().getWritesList()),
                  new Timestamp(end.getCommit().getExpiry()));
          case ABORT -> new CommitForm.Abort(PartsCodec.spans(end.getAbort().getWritesList()));
          case FORM_NOT_SET -> throw new MalformedMessageException("commit of unknown form");
        };
    return new Request.EndTransaction(PartsCodec.key(end.getAnchor()), form);
  }

  private static KvProto.DecidePrepared.Builder decide(Request.DecidePrepared decide) {
    KvProto.DecidePrepared.Builder out =
        KvProto.DecidePrepared.newBuilder()
            .setAnchor(PartsCodec.bytes(decide.anchor()))
            .setTransaction(decide.transaction().begin().value());
    return switch (decide.decision()) {
      case NONE -> out;
      case COMMIT -> out.setCommit(true);
      case ROLLBACK -> out.setCommit(false);
    };
  }

  private static Request.DecidePrepared decide(KvProto.DecidePrepared decide) {
    Request.DecidePrepared.Decision given =
        decide.getCommit()
            ? Request.DecidePrepared.Decision.COMMIT
            : Request.DecidePrepared.Decision.ROLLBACK;
    return new Request.DecidePrepared(
        PartsCodec.key(decide.getAnchor()),
        PartsCodec.transaction(decide.getTransaction()),
        decide.hasCommit() ? given : Request.DecidePrepared.Decision.NONE);
  }

  private static KvProto.LockStrength lock(LockStrength lock) {
    return switch (lock) {
      case NONE, SPECULATIVE_SHARED, SPECULATIVE -> KvProto.LockStrength.LOCK_STRENGTH_NONE;
      case KEY_SHARED -> KvProto.LockStrength.LOCK_STRENGTH_KEY_SHARED;
      case NO_KEY_EXCLUSIVE -> KvProto.LockStrength.LOCK_STRENGTH_NO_KEY_EXCLUSIVE;
      case SHARED -> KvProto.LockStrength.LOCK_STRENGTH_SHARED;
      case EXCLUSIVE -> KvProto.LockStrength.LOCK_STRENGTH_EXCLUSIVE;
    };
  }

  private static LockStrength lock(
      KvProto.LockStrength lock, boolean speculative, boolean speculativeShared) {
    if (lock != KvProto.LockStrength.LOCK_STRENGTH_NONE || !(speculative || speculativeShared)) {
      return lock(lock);
    }
    return speculative ? LockStrength.SPECULATIVE : LockStrength.SPECULATIVE_SHARED;
  }

  private static LockStrength lock(KvProto.LockStrength lock) {
    return switch (lock) {
      case LOCK_STRENGTH_NONE -> LockStrength.NONE;
      case LOCK_STRENGTH_KEY_SHARED -> LockStrength.KEY_SHARED;
      case LOCK_STRENGTH_NO_KEY_EXCLUSIVE -> LockStrength.NO_KEY_EXCLUSIVE;
      case LOCK_STRENGTH_SHARED -> LockStrength.SHARED;
      case LOCK_STRENGTH_EXCLUSIVE -> LockStrength.EXCLUSIVE;
      case UNRECOGNIZED -> throw new MalformedMessageException("unknown lock strength");
    };
  }

  private static KvProto.WaitPolicy wait(WaitPolicy policy) {
    return switch (policy) {
      case WAIT -> KvProto.WaitPolicy.WAIT_POLICY_WAIT;
      case NO_WAIT -> KvProto.WaitPolicy.WAIT_POLICY_NO_WAIT;
      case SKIP_LOCKED -> KvProto.WaitPolicy.WAIT_POLICY_SKIP_LOCKED;
    };
  }

  private static WaitPolicy wait(KvProto.WaitPolicy policy) {
    return switch (policy) {
      case WAIT_POLICY_WAIT -> WaitPolicy.WAIT;
      case WAIT_POLICY_NO_WAIT -> WaitPolicy.NO_WAIT;
      case WAIT_POLICY_SKIP_LOCKED -> WaitPolicy.SKIP_LOCKED;
      case UNRECOGNIZED -> throw new MalformedMessageException("unknown wait policy");
    };
  }

  private static KvProto.Get.Builder get(Request.Get get) {
    KvProto.Get.Builder builder =
        KvProto.Get.newBuilder()
            .setKey(PartsCodec.bytes(get.key()))
            .setLock(lock(get.lock()))
            .setSpeculative(get.lock() == LockStrength.SPECULATIVE)
            .setSpeculativeShared(get.lock() == LockStrength.SPECULATIVE_SHARED)
            .setWaitPolicy(wait(get.waitPolicy()));
    return get.condition() == LockCondition.ALWAYS
        ? builder
        : builder
            .setLockIfPresent(get.condition() != LockCondition.IF_ABSENT)
            .setFollowsRows(get.condition() == LockCondition.IF_SAME_ROW);
  }

  private static LockCondition condition(KvProto.Get get) {
    if (!get.hasLockIfPresent()) {
      return LockCondition.ALWAYS;
    }
    if (get.getFollowsRows()) {
      return LockCondition.IF_SAME_ROW;
    }
    return get.getLockIfPresent() ? LockCondition.IF_PRESENT : LockCondition.IF_ABSENT;
  }
}
