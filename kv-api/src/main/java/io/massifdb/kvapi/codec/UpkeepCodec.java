package io.massifdb.kvapi.codec;

import io.massifdb.kvapi.MergeStep;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.proto.KvProto;
import java.util.ArrayList;
import java.util.List;

/// Encodes and decodes [Request.Upkeep].
final class UpkeepCodec {
  private UpkeepCodec() {}

  static void put(Request.Upkeep upkeep, KvProto.Request.Builder into) {
    switch (upkeep) {
      case Request.Upkeep.CloseTimestamps close ->
          into.setCloseTimestamps(
              KvProto.CloseTimestamps.newBuilder()
                  .setKey(PartsCodec.bytes(close.key()))
                  .setUpTo(close.upTo().value()));
      case Request.Upkeep.ClearSpan clear ->
          into.setClearSpan(
              KvProto.ClearSpan.newBuilder()
                  .setSpan(PartsCodec.span(clear.span()))
                  .setDroppedAt(clear.droppedAt().value())
                  .setHurried(clear.hurried()));
      case Request.Upkeep.AnnounceCommit commit -> into.setAnnounceCommit(announcement(commit));
      case Request.Upkeep.DelegatedCommit commit -> into.setDelegatedCommit(delegation(commit));
      case Request.Upkeep.Ingest ingest -> into.setIngest(ingest(ingest));
      case Request.Upkeep.Erase erase -> into.setErase(ErasureCodec.toProto(erase));
      case Request.Upkeep.ReadChanges read -> into.setReadChanges(ChangesCodec.toProto(read));
      case Request.Upkeep.KeepHistory keep -> into.setKeepHistory(ChangesCodec.toProto(keep));
      case Request.Upkeep.MeasureSpan measure ->
          into.setMeasureSpan(PartsCodec.span(measure.span()));
      case Request.Upkeep.Unsplit release -> into.setReleaseBorder(PartsCodec.bytes(release.at()));
      case Request.Upkeep.ChangeVoters change ->
          into.setChangeVoters(
              KvProto.ChangeVoters.newBuilder()
                  .setKey(PartsCodec.bytes(change.key()))
                  .addAllPresent(numbers(change.present()))
                  .addAllWanted(numbers(change.wanted())));
      case Request.Upkeep.Merging merging ->
          into.setMerging(
              KvProto.Merging.newBuilder()
                  .setKey(PartsCodec.bytes(merging.key()))
                  .setLeft(merging.left().value())
                  .setRight(merging.right().value())
                  .setAttempt(merging.attempt().value())
                  .setStep(step(merging.step())));
    }
  }

  static Request of(KvProto.CloseTimestamps close) {
    return new Request.Upkeep.CloseTimestamps(
        PartsCodec.key(close.getKey()), new Timestamp(close.getUpTo()));
  }

  private static List<Integer> numbers(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::value).toList();
  }

  static Request of(KvProto.ChangeVoters change) {
    return new Request.Upkeep.ChangeVoters(
        PartsCodec.key(change.getKey()),
        change.getPresentList().stream().map(NodeId::new).toList(),
        change.getWantedList().stream().map(NodeId::new).toList());
  }

  private static KvProto.MergeStep step(MergeStep step) {
    return switch (step) {
      case PROBE -> KvProto.MergeStep.MERGE_STEP_PROBE;
      case FREEZE -> KvProto.MergeStep.MERGE_STEP_FREEZE;
      case CONFIRM -> KvProto.MergeStep.MERGE_STEP_CONFIRM;
      case THAW -> KvProto.MergeStep.MERGE_STEP_THAW;
    };
  }

  static Request of(KvProto.Merging merging) {
    MergeStep step =
        switch (merging.getStep()) {
          case MERGE_STEP_PROBE -> MergeStep.PROBE;
          case MERGE_STEP_FREEZE -> MergeStep.FREEZE;
          case MERGE_STEP_CONFIRM -> MergeStep.CONFIRM;
          case MERGE_STEP_THAW -> MergeStep.THAW;
          case MERGE_STEP_UNSPECIFIED, UNRECOGNIZED ->
              throw new MalformedMessageException("unknown step of a merge");
        };
    return new Request.Upkeep.Merging(
        PartsCodec.key(merging.getKey()),
        new RangeId(merging.getLeft()),
        new RangeId(merging.getRight()),
        new Timestamp(merging.getAttempt()),
        step);
  }

  private static KvProto.Ingest.Builder ingest(Request.Upkeep.Ingest ingest) {
    KvProto.Ingest.Builder message =
        KvProto.Ingest.newBuilder()
            .setEntries(PartsCodec.bytes(ingest.entries().packed()))
            .setSnapshot(ingest.snapshot().value())
            .setAsFile(ingest.asFile());
    Timestamp at = ingest.at();
    return at == null ? message : message.setAt(at.value());
  }

  static Request of(KvProto.Ingest ingest) {
    return new Request.Upkeep.Ingest(
        SortedEntries.decode(ingest.getEntries().toByteArray()),
        new Timestamp(ingest.getSnapshot()),
        ingest.hasAt() ? new Timestamp(ingest.getAt()) : null,
        ingest.getAsFile());
  }

  static Request of(KvProto.ClearSpan clear) {
    return new Request.Upkeep.ClearSpan(
        PartsCodec.span(clear.getSpan()), new Timestamp(clear.getDroppedAt()), clear.getHurried());
  }

  private static KvProto.DelegatedCommit.Builder delegation(Request.Upkeep.DelegatedCommit commit) {
    var message = KvProto.DelegatedCommit.newBuilder().setAnchor(PartsCodec.bytes(commit.anchor()));
    for (var part : commit.parts()) {
      var encoded =
          KvProto.DelegatedCommit.Part.newBuilder()
              .setRange(part.range().value())
              .setEpoch(DescriptorCodec.epoch(part.epoch()));
      for (Request request : part.requests()) {
        encoded.addRequests(RequestCodec.toProto(request));
      }
      message.addParts(encoded);
    }
    return message;
  }

  static Request of(KvProto.DelegatedCommit commit) {
    List<Request.Upkeep.DelegatedCommit.Batch> parts = new ArrayList<>(commit.getPartsCount());
    for (KvProto.DelegatedCommit.Part part : commit.getPartsList()) {
      List<Request> requests = new ArrayList<>(part.getRequestsCount());
      for (KvProto.Request request : part.getRequestsList()) {
        requests.add(RequestCodec.of(request));
      }
      parts.add(
          new Request.Upkeep.DelegatedCommit.Batch(
              new RangeId(part.getRange()), DescriptorCodec.epoch(part.getEpoch()), requests));
    }
    return new Request.Upkeep.DelegatedCommit(PartsCodec.key(commit.getAnchor()), parts);
  }

  private static KvProto.AnnounceCommit.Builder announcement(Request.Upkeep.AnnounceCommit commit) {
    var message =
        KvProto.AnnounceCommit.newBuilder()
            .setKey(PartsCodec.bytes(commit.key()))
            .setTransaction(commit.transaction().begin().value())
            .setAt(commit.at().value());
    for (var part : commit.parts()) {
      message.addParts(
          KvProto.AnnounceCommit.Part.newBuilder()
              .setRange(part.range().value())
              .setSpanEpoch(part.spanEpoch()));
    }
    return message;
  }

  static Request of(KvProto.AnnounceCommit commit) {
    return new Request.Upkeep.AnnounceCommit(
        PartsCodec.key(commit.getKey()),
        new TransactionId(new Timestamp(commit.getTransaction())),
        new Timestamp(commit.getAt()),
        commit.getPartsList().stream()
            .map(it ->
                new Request.Upkeep.AnnounceCommit.Part(
                    new RangeId(it.getRange()), it.getSpanEpoch()))
            .toList());
  }
}
