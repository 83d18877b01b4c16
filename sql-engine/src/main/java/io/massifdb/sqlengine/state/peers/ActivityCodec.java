package io.massifdb.sqlengine.state.peers;

import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.proto.Questions;
import io.massifdb.systemcatalog.state.Progress;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.util.List;
import java.util.Optional;

/// Encodes what sessions are doing, for other nodes.
public final class ActivityCodec {
  private ActivityCodec() {}

  public static byte[] encode(List<SessionActivity> sessions) {
    var message = Questions.Activities.newBuilder();
    return message.addAllSessions(Each.map(sessions, ActivityCodec::toProto)).build().toByteArray();
  }

  public static List<SessionActivity> decode(byte[] bytes) {
    var message = QuestionCodec.parse(Questions.Activities.parser(), bytes);
    return Each.map(message.getSessionsList(), ActivityCodec::of);
  }

  public static Questions.Activity toProto(SessionActivity session) {
    var out = Questions.Activity.newBuilder();
    out.setProcessId(session.processId()).setDatabaseId(session.databaseId());
    out.setUser(session.user()).setApplicationName(session.applicationName());
    out.setClientPort(session.clientPort()).setStartedMicros(session.startedMicros());
    Optional.ofNullable(session.clientAddress()).ifPresent(out::setClientAddress);
    Optional.ofNullable(session.transactionStartedMicros()).ifPresent(out::setTransactionMicros);
    Optional.ofNullable(session.queryStartedMicros()).ifPresent(out::setQueryMicros);
    switch (session.progress()) {
      case null -> {}
      case Progress.Copy copy -> {
        var it = out.getCopyBuilder().setFrom(copy.from()).setBytes(copy.bytes());
        it.setTuples(copy.tuples()).setSkipped(copy.skipped()).setExcluded(copy.excluded());
        Optional.ofNullable(copy.tableId()).ifPresent(it::setTableId);
      }
      case Progress.IndexBuild build -> {
        var it = out.getIndexBuildBuilder().setTableId(build.tableId());
        it.setIndexOid(build.indexOid()).setTuplesDone(build.tuplesDone());
        it.setCommand(build.command().name()).setPhase(build.phase().name());
        Optional.ofNullable(build.tuplesTotal()).ifPresent(it::setTuplesTotal);
      }
    }
    return out.setState(session.state()).setQuery(session.query()).build();
  }

  public static SessionActivity of(Questions.Activity in) {
    return new SessionActivity(
        in.getProcessId(),
        in.getDatabaseId(),
        in.getUser(),
        in.getApplicationName(),
        in.hasClientAddress() ? in.getClientAddress() : null,
        in.getClientPort(),
        in.getStartedMicros(),
        in.hasTransactionMicros() ? in.getTransactionMicros() : null,
        in.hasQueryMicros() ? in.getQueryMicros() : null,
        in.getState(),
        in.getQuery(),
        in.hasCopy() ? of(in.getCopy()) : in.hasIndexBuild() ? of(in.getIndexBuild()) : null);
  }

  private static Progress of(Questions.Copy in) {
    Long table = in.hasTableId() ? in.getTableId() : null;
    return new Progress.Copy(
        table, in.getFrom(), in.getBytes(), in.getTuples(), in.getSkipped(), in.getExcluded());
  }

  private static Progress of(Questions.IndexBuild in) {
    return new Progress.IndexBuild(
        in.getTableId(),
        in.getIndexOid(),
        Progress.IndexCommand.valueOf(in.getCommand()),
        Progress.IndexPhase.valueOf(in.getPhase()),
        in.hasTuplesTotal() ? in.getTuplesTotal() : null,
        in.getTuplesDone());
  }
}
