package io.massifdb.sqlengine.state.activity;

import io.massifdb.ddl.lock.LockMode;
import io.massifdb.ddl.lock.LockName;
import io.massifdb.ddl.lock.LockReport;
import io.massifdb.ddl.lock.LockRequest;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.TableWait;
import io.massifdb.kvapi.admission.WaitAccount;
import io.massifdb.kvapi.admission.WaitEvent;
import io.massifdb.sqlengine.state.peers.BackendCodec;
import io.massifdb.sqlengine.state.peers.Wire;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.SystemState.SessionActivity;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;

/// Encodes a [SessionReport] for transfer between nodes. The fields marked as unused keep the
/// layout that 0.2.0 reads.
public final class SessionReportCodec {
  private SessionReportCodec() {}

  public static void write(SessionReport report, DataOutputStream out) throws IOException {
    BackendCodec.write(report.activity(), out);
    Wire.writeNullable(report.details(), out, SessionReportCodec::writeDetails);
    SessionReport.Holding holding = report.holding();
    Wire.writeNullable(holding.transaction(), out, Wire::writeTransaction);
    out.writeBoolean(holding.rows());
    out.writeInt(0); // unused: an empty list
    Wire.writeList(holding.tables(), out, SessionReportCodec::writeTableLock);
    SessionReport.Waiting waiting = report.waiting();
    Wire.writeNullable(waiting.event(), out, (event, _) -> out.writeUTF(event.name()));
    Wire.writeNullable(waiting.tables(), out, SessionReportCodec::writeTableWait);
    out.writeUTF(LockMode.ACCESS_SHARE.name()); // unused
    Wire.writeNullable(waiting.row(), out, SessionReportCodec::writeLongWait);
  }

  public static SessionReport read(DataInputStream in) throws IOException {
    SessionActivity activity = BackendCodec.readActivity(in);
    SessionReport.Details details = in.readBoolean() ? readDetails(in) : null;
    TransactionId transaction = in.readBoolean() ? Wire.readTransaction(in) : null;
    boolean holdsRows = in.readBoolean();
    var _ = Wire.readList(in, Wire::readTransaction);
    List<SessionReport.TableLock> tables = Wire.readList(in, SessionReportCodec::readTableLock);
    WaitEvent event = in.readBoolean() ? WaitEvent.valueOf(in.readUTF()) : null;
    TableWait tableWait = in.readBoolean() ? readTableWait(in) : null;
    var _ = in.readUTF();
    return new SessionReport(
        activity,
        details,
        new SessionReport.Holding(transaction, holdsRows, tables),
        new SessionReport.Waiting(event, tableWait, in.readBoolean() ? readLongWait(in) : null),
        SessionReport.Queued.NONE);
  }

  /// This part follows the reports of all sessions and the locks on rows.
  public static void writeQueued(SessionReport report, DataOutputStream out) throws IOException {
    Wire.writeList(report.queued().locks().held(), out, SessionReportCodec::writeRequest);
    Wire.writeNullable(
        report.queued().locks().waiting(),
        out,
        (wait, _) -> {
          writeRequest(wait.request(), out);
          out.writeLong(wait.sinceMillis());
          out.writeBoolean(wait.forOlderUsers());
          Wire.writeList(wait.others(), out, (pid, _) -> out.writeInt(pid));
        });
    out.writeUTF(report.queued().advisoryStatement());
    out.writeBoolean(false); // unused
  }

  public static SessionReport withQueued(SessionReport report, DataInputStream in)
      throws IOException {
    LockReport locks =
        new LockReport(
            Wire.readList(in, SessionReportCodec::readRequest),
            in.readBoolean()
                ? new LockReport.Wait(
                    readRequest(in),
                    in.readLong(),
                    in.readBoolean(),
                    Wire.readList(in, DataInputStream::readInt))
                : null);
    String advisoryStatement = in.readUTF();
    var _ = in.readBoolean();
    return new SessionReport(
        report.activity(),
        report.details(),
        report.holding(),
        report.waiting(),
        new SessionReport.Queued(locks, advisoryStatement));
  }

  private static void writeRequest(LockRequest request, DataOutputStream out) throws IOException {
    Wire.writeKey(request.name().key(), out);
    out.writeUTF(request.mode().name());
  }

  private static LockRequest readRequest(DataInputStream in) throws IOException {
    return LockName.of(Wire.readKey(in)).in(LockMode.valueOf(in.readUTF()));
  }

  private static void writeDetails(SessionReport.Details details, DataOutputStream out)
      throws IOException {
    out.writeLong(details.changedMicros());
    out.writeLong(details.transactions());
    Wire.writeText(details.encryption().version(), out);
    Wire.writeText(details.encryption().cipher(), out);
    out.writeLong(details.queryId());
  }

  private static SessionReport.Details readDetails(DataInputStream in) throws IOException {
    return new SessionReport.Details(
        in.readLong(),
        in.readLong(),
        new Activity.Encryption(Wire.readText(in), Wire.readText(in)),
        in.readLong());
  }

  private static void writeTableLock(SessionReport.TableLock lock, DataOutputStream out)
      throws IOException {
    out.writeLong(lock.table());
    out.writeUTF(lock.mode().name());
    out.writeLong(0); // unused
    out.writeUTF(lock.statement());
  }

  private static SessionReport.TableLock readTableLock(DataInputStream in) throws IOException {
    long table = in.readLong();
    LockMode mode = LockMode.valueOf(in.readUTF());
    var _ = in.readLong();
    return new SessionReport.TableLock(table, mode, in.readUTF());
  }

  private static void writeTableWait(TableWait wait, DataOutputStream out) throws IOException {
    out.writeUTF(wait.kind().name());
    Wire.writeList(wait.tables(), out, (id, _) -> out.writeLong(id));
    out.writeLong(0); // unused
    out.writeLong(wait.sinceMillis());
  }

  private static TableWait readTableWait(DataInputStream in) throws IOException {
    TableWait.Kind kind = TableWait.Kind.valueOf(in.readUTF());
    List<Long> tables = Wire.readList(in, DataInputStream::readLong);
    var _ = in.readLong();
    return new TableWait(kind, new TreeSet<>(tables), in.readLong());
  }

  private static void writeLongWait(WaitAccount.LongWait wait, DataOutputStream out)
      throws IOException {
    Contention last = wait.contention();
    Wire.writeKey(last.key(), out);
    Wire.writeNullable(last.other(), out, Wire::writeTransaction);
    out.writeBoolean(last.speculative());
    out.writeBoolean(last.shared());
    out.writeLong(last.nanos());
    out.writeLong(wait.sinceMillis());
  }

  private static WaitAccount.LongWait readLongWait(DataInputStream in) throws IOException {
    return new WaitAccount.LongWait(
        new Contention(
            Contention.Kind.GAVE_UP,
            Wire.readKey(in),
            in.readBoolean() ? Wire.readTransaction(in) : null,
            in.readBoolean(),
            in.readBoolean(),
            in.readLong()),
        in.readLong());
  }
}
