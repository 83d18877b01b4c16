package io.massifdb.kvapi.codec;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangeMode;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.proto.KvProto;
import java.util.ArrayList;
import java.util.List;

/// Encodes and decodes the requests that read and keep history, and pages of changes.
final class ChangesCodec {
  private ChangesCodec() {}

  static KvProto.ReadChanges.Builder toProto(Request.Upkeep.ReadChanges read) {
    ChangeQuery query = read.query();
    KvProto.ReadChanges.Builder message =
        KvProto.ReadChanges.newBuilder()
            .setFrom(query.from().value())
            .setTo(query.to().value())
            .setMode(
                switch (query.mode()) {
                  case ALL -> KvProto.ChangeMode.CHANGE_MODE_ALL;
                  case NEWEST -> KvProto.ChangeMode.CHANGE_MODE_NEWEST;
                  case LIVE -> KvProto.ChangeMode.CHANGE_MODE_LIVE;
                })
            .setWithBefore(query.withBefore())
            .setFollows(query.follows())
            .setNewestOfFirst(read.newestOfFirst().value())
            .setByteLimit(read.byteLimit());
    query.spans().all().forEach(span -> message.addSpans(PartsCodec.span(span)));
    return message;
  }

  static Request of(KvProto.ReadChanges read) {
    ChangeMode mode =
        switch (read.getMode()) {
          case CHANGE_MODE_ALL -> ChangeMode.ALL;
          case CHANGE_MODE_NEWEST -> ChangeMode.NEWEST;
          case CHANGE_MODE_LIVE -> ChangeMode.LIVE;
          case CHANGE_MODE_UNSPECIFIED, UNRECOGNIZED ->
              throw new MalformedMessageException("unknown mode of reading changes");
        };
    ChangeQuery query =
        new ChangeQuery(
            new KeySpans(PartsCodec.spans(read.getSpansList())),
            new Timestamp(read.getFrom()),
            new Timestamp(read.getTo()),
            mode,
            read.getWithBefore(),
            read.getFollows());
    return new Request.Upkeep.ReadChanges(
        query, new Timestamp(read.getNewestOfFirst()), read.getByteLimit());
  }

  static KvProto.KeepHistory.Builder toProto(Request.Upkeep.KeepHistory keep) {
    return KvProto.KeepHistory.newBuilder()
        .setSpan(PartsCodec.span(keep.span()))
        .setAt(keep.at().value())
        .setHeldSince(keep.heldSince().value());
  }

  static Request of(KvProto.KeepHistory keep) {
    return new Request.Upkeep.KeepHistory(
        PartsCodec.span(keep.getSpan()),
        new Timestamp(keep.getAt()),
        new Timestamp(keep.getHeldSince()));
  }

  static KvProto.Changes.Builder toProto(ChangePage page) {
    KvProto.Changes.Builder message = KvProto.Changes.newBuilder();
    page.changes().forEach(change -> message.addChanges(toProto(change)));
    ChangePosition resume = page.resume();
    return resume == null
        ? message
        : message
            .setResume(PartsCodec.bytes(resume.key()))
            .setResumeNewest(resume.newest().value());
  }

  private static KvProto.Change toProto(Change change) {
    KvProto.Change.Builder message =
        KvProto.Change.newBuilder()
            .setKey(PartsCodec.bytes(change.key()))
            .setAt(change.at().value())
            .setWriter(change.writer().begin().value());
    if (change.value() != null) {
      message.setValue(PartsCodec.bytes(change.value()));
    }
    if (change.before() != null) {
      message.setBefore(PartsCodec.bytes(change.before()));
    }
    return message.build();
  }

  static Answer of(KvProto.Changes page) {
    List<Change> changes = new ArrayList<>(page.getChangesCount());
    for (KvProto.Change change : page.getChangesList()) {
      changes.add(
          new Change(
              PartsCodec.key(change.getKey()),
              new Timestamp(change.getAt()),
              PartsCodec.transaction(change.getWriter()),
              change.hasValue() ? change.getValue().toByteArray() : null,
              change.hasBefore() ? change.getBefore().toByteArray() : null));
    }
    ChangePosition resume =
        page.hasResume()
            ? new ChangePosition(
                PartsCodec.key(page.getResume()), new Timestamp(page.getResumeNewest()))
            : null;
    return new Answer.Changes(new ChangePage(changes, resume));
  }
}
