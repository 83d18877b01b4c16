package io.massifdb.sqlengine.state.monitor;

import com.google.protobuf.ByteString;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.TableWait;
import io.massifdb.kvapi.admission.WaitAccount.LongWait;
import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.kvapi.port.KeyLock;
import io.massifdb.sqlengine.proto.Questions;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.sqlengine.state.activity.SessionReport.Details;
import io.massifdb.sqlengine.state.activity.SessionReport.TableLock;
import io.massifdb.sqlengine.state.peers.ActivityCodec;
import io.massifdb.sqlengine.state.peers.QuestionCodec;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockReport;
import io.massifdb.sqllocks.lock.LockRequest;
import io.massifdb.systemcatalog.state.Activity.Encryption;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// Encodes a node's answer to a [LockCensus].
final class CensusCodec {
  private CensusCodec() {}

  static byte[] encode(List<SessionReport> sessions, List<KeyLock> locks) {
    var out = Questions.Census.newBuilder();
    sessions.forEach(session -> write(session, out.addSessionsBuilder()));
    for (KeyLock lock : locks) {
      var it = out.addLocksBuilder().setTransaction(lock.transaction().begin().value());
      it.setKey(ByteString.copyFrom(lock.key().bytes())).setStrength(lock.strength().name());
      it.addAllBlockers(Each.map(lock.blockers(), id -> id.begin().value()));
      it.setSinceMillis(lock.sinceMillis());
    }
    return out.build().toByteArray();
  }

  static LockCensus.Result decode(byte[] bytes) {
    var in = QuestionCodec.parse(Questions.Census.parser(), bytes);
    List<SessionReport> sessions = Each.map(in.getSessionsList(), CensusCodec::of);
    return new LockCensus.Result(sessions, Each.map(in.getLocksList(), CensusCodec::of), null);
  }

  private static void write(SessionReport report, Questions.SessionReport.Builder out) {
    out.setActivity(ActivityCodec.toProto(report.activity()));
    if (report.details() instanceof Details(long changed, long begun, var tls, long queryId)) {
      var it = out.getDetailsBuilder();
      it.setChangedMicros(changed).setTransactions(begun).setQueryId(queryId);
      Optional.ofNullable(tls.version()).ifPresent(it::setTlsVersion);
      Optional.ofNullable(tls.cipher()).ifPresent(it::setTlsCipher);
    }
    if (report.holding().transaction() instanceof TransactionId(Timestamp begin)) {
      out.setTransaction(begin.value());
    }
    out.setHoldsRows(report.holding().rows());
    for (TableLock lock : report.holding().tables()) {
      var it = out.addTablesBuilder();
      it.setTable(lock.table()).setMode(lock.mode().name()).setStatement(lock.statement());
    }
    Optional.ofNullable(report.waiting().event()).map(Enum::name).ifPresent(out::setWaitEvent);
    if (report.waiting().tables() instanceof TableWait(var kind, var tables, long since)) {
      out.getTableWaitBuilder().setKind(kind.name()).addAllTables(tables).setSinceMillis(since);
    }
    if (report.waiting().row() instanceof LongWait(Contention last, long since)) {
      var it = out.getRowWaitBuilder().setKey(ByteString.copyFrom(last.key().bytes()));
      it.setSpeculative(last.speculative()).setShared(last.shared());
      it.setNanos(last.nanos()).setSinceMillis(since);
      Optional.ofNullable(last.other()).ifPresent(other -> it.setOther(other.begin().value()));
    }
    out.addAllHeld(Each.map(report.queued().locks().held(), CensusCodec::toProto));
    LockReport.Wait wait = report.queued().locks().waiting();
    if (wait != null) {
      var it = out.getQueueWaitBuilder().setRequest(toProto(wait.request()));
      it.setSinceMillis(wait.sinceMillis()).setForOlderUsers(wait.forOlderUsers());
      it.addAllOthers(wait.others());
    }
    out.setAdvisoryStatement(report.queued().advisoryStatement());
  }

  private static Questions.LockRequest toProto(LockRequest request) {
    var out = Questions.LockRequest.newBuilder().setMode(request.mode().name());
    return out.setName(ByteString.copyFrom(request.name().key().bytes())).build();
  }

  private static SessionReport of(Questions.SessionReport in) {
    LockReport.Wait wait = in.hasQueueWait() ? of(in.getQueueWait()) : null;
    LockReport queued = new LockReport(Each.map(in.getHeldList(), CensusCodec::of), wait);
    return new SessionReport(
        ActivityCodec.of(in.getActivity()),
        in.hasDetails() ? of(in.getDetails()) : null,
        new SessionReport.Holding(
            in.hasTransaction() ? transaction(in.getTransaction()) : null,
            in.getHoldsRows(),
            Each.map(in.getTablesList(), CensusCodec::of)),
        new SessionReport.Waiting(
            in.hasWaitEvent() ? WaitEvent.valueOf(in.getWaitEvent()) : null,
            in.hasTableWait() ? of(in.getTableWait()) : null,
            in.hasRowWait() ? of(in.getRowWait()) : null),
        new SessionReport.Queued(queued, in.getAdvisoryStatement()));
  }

  private static Details of(Questions.Details in) {
    String version = in.hasTlsVersion() ? in.getTlsVersion() : null;
    Encryption tls = new Encryption(version, in.hasTlsCipher() ? in.getTlsCipher() : null);
    return new Details(in.getChangedMicros(), in.getTransactions(), tls, in.getQueryId());
  }

  private static TableLock of(Questions.TableLock in) {
    return new TableLock(in.getTable(), LockMode.valueOf(in.getMode()), in.getStatement());
  }

  private static TableWait of(Questions.TableWait in) {
    TableWait.Kind kind = TableWait.Kind.valueOf(in.getKind());
    return new TableWait(kind, new TreeSet<>(in.getTablesList()), in.getSinceMillis());
  }

  private static LongWait of(Questions.RowWait in) {
    Key key = new Key(in.getKey().toByteArray());
    TransactionId other = in.hasOther() ? transaction(in.getOther()) : null;
    return new LongWait(
        new Contention(
            Contention.Kind.GAVE_UP,
            key,
            other,
            in.getSpeculative(),
            in.getShared(),
            in.getNanos()),
        in.getSinceMillis());
  }

  private static LockRequest of(Questions.LockRequest in) {
    return LockName.of(new Key(in.getName().toByteArray())).in(LockMode.valueOf(in.getMode()));
  }

  private static LockReport.Wait of(Questions.QueueWait in) {
    return new LockReport.Wait(
        of(in.getRequest()), in.getSinceMillis(), in.getForOlderUsers(), in.getOthersList());
  }

  private static KeyLock of(Questions.KeyLock in) {
    return new KeyLock(
        transaction(in.getTransaction()),
        new Key(in.getKey().toByteArray()),
        LockStrength.valueOf(in.getStrength()),
        Each.map(in.getBlockersList(), CensusCodec::transaction),
        in.getSinceMillis());
  }

  private static TransactionId transaction(long begin) {
    return new TransactionId(new Timestamp(begin));
  }
}
