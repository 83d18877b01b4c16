package io.massifdb.changefeed.protocol;

import io.massifdb.changefeed.decode.Decoder;
import io.massifdb.changefeed.decode.Spool;
import io.massifdb.changefeed.decode.StreamServices;
import io.massifdb.changefeed.pgoutput.Messages;
import io.massifdb.changefeed.pgoutput.OutputOptions;
import io.massifdb.changefeed.slot.Lsn;
import io.massifdb.changefeed.slot.SlotLease;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.value.Lsns;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.StreamingClient;
import io.massifdb.sqlengine.session.services.ChangeStreams;
import io.massifdb.sqlengine.state.audit.SessionAudit;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.SnapshotSharing;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// One session's access to replication slots, for the SQL functions and for the commands of a
/// replication connection. It checks the privilege and owns the session's temporary slots. Changes
/// to a slot are not transactional. Confined to the session's thread.
public final class SessionReplication implements ChangeStreams.Replication {
  public static final String PLUGIN = "pgoutput";

  private final SessionContext session;
  private final StreamServices services;
  private final MessageWriter writer;
  private final BlockStatus status;
  private final SessionAudit audit;
  private final SnapshotSharing snapshots;
  private final int processId;
  private final Runnable noRetry;
  private final Map<String, SlotLease> temporary = new TreeMap<>();
  private final List<Spool> results = new ArrayList<>();

  /// @param noRetry prevents automatic retries of the running statement
  public SessionReplication(
      SessionContext session,
      StreamServices services,
      MessageWriter writer,
      BlockStatus status,
      SessionAudit audit,
      SnapshotSharing snapshots,
      int processId,
      Runnable noRetry) {
    this.session = session;
    this.services = services;
    this.writer = writer;
    this.status = status;
    this.audit = audit;
    this.snapshots = snapshots;
    this.processId = processId;
    this.noRetry = noRetry;
    status.onEnd(_ -> closeResults());
  }

  @Override
  public long currentLsn() {
    return Lsn.of(services.transactions().now());
  }

  @Override
  public long create(String slot, String plugin, boolean isTemporary, boolean twoPhase) {
    return create(slot, plugin, isTemporary, twoPhase, services.transactions()::now);
  }

  /// @param start chooses, once history is held, the timestamp after which the slot begins
  public long create(
      String slot,
      String plugin,
      boolean isTemporary,
      boolean twoPhase,
      Supplier<Timestamp> start) {
    authorize();
    if (!plugin.equals(PLUGIN)) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "output plugin \"" + plugin + "\" is not supported")
          .withHint("Use the plugin pgoutput. In Debezium, set plugin.name=pgoutput.");
    }
    if (twoPhase) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "decoding of prepared transactions is not supported");
    }
    noRetry.run();
    SlotLease lease = services.slots().create(slot, session.databaseId(), processId);
    boolean kept = false;
    try {
      lease.confirm(Lsn.of(start.get()));
      if (isTemporary) {
        lease.store();
        temporary.put(slot, lease);
        kept = true;
      } else {
        lease.makePermanent();
      }
      audit.administered();
      return lease.position().confirmedLsn();
    } finally {
      if (!kept) {
        lease.close();
      }
    }
  }

  @Override
  public void drop(String slot) {
    drop(slot, false);
  }

  /// @param wait whether to wait for a session that holds the slot
  public void drop(String slot, boolean wait) {
    authorize();
    noRetry.run();
    SlotLease own = temporary.remove(slot);
    (own == null ? acquire(slot, wait) : own).drop();
    audit.administered();
  }

  @Override
  public long advance(String slot, long lsn) {
    if (lsn == 0) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "invalid target WAL LSN");
    }
    long target = Math.min(lsn, currentLsn());
    use(
        slot,
        lease -> {
          long minimum = lease.position().confirmedLsn();
          if (target < minimum) {
            throw new SqlException(
                SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
                "cannot advance replication slot to %s, minimum is %s"
                    .formatted(Lsns.format(target), Lsns.format(minimum)));
          }
          lease.confirm(target);
          lease.store();
        });
    audit.administered();
    return target;
  }

  @Override
  public Iterator<RecordValue> changes(
      String slot, long uptoLsn, long uptoRows, Map<String, String> given, boolean consume) {
    ChangeRows rows = new ChangeRows(new Spool(services.feeds().spill()), uptoLsn, uptoRows);
    results.add(rows.spool());
    use(
        slot,
        lease -> {
          OutputOptions options = OutputOptions.of(given);
          long from = lease.position().resumeLsn(options.key());
          long reached;
          try (Decoder decoder = decoder(options, from, lease, () -> {})) {
            reached = rows.fill(decoder, services.transactions().now(), () -> check(lease));
          }
          if (consume) {
            noRetry.run();
            lease.confirm(reached);
            lease.store();
          }
        });
    return rows.iterator();
  }

  /// Runs the body while this session holds the slot, which must belong to the session's database.
  public void use(String slot, Consumer<SlotLease> body) {
    authorize();
    SlotLease own = temporary.get(slot);
    SlotLease lease = own == null ? acquire(slot, false) : own;
    try {
      if (lease.databaseId() != session.databaseId()) {
        throw new SqlException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "replication slot \"" + slot + "\" was not created in this database");
      }
      lease.requireHistory();
      body.accept(lease);
    } finally {
      lease.show(null);
      if (own == null) {
        lease.close();
      }
    }
  }

  /// Decodes the transactions that commit at or after a position.
  ///
  /// @param tend called often during long work
  public Decoder decoder(OutputOptions options, long lsn, SlotLease lease, Runnable tend) {
    Messages messages =
        new Messages(options.binary(), writer.encoding(), new StreamValues(session, services));
    return new Decoder(
        services,
        session.databaseId(),
        options,
        messages,
        Lsn.before(lsn),
        new Decoder.Listener() {
          @Override
          public void tend() {
            check(lease);
            tend.run();
          }

          @Override
          public void warn(String message) {
            writer.notice("WARNING", "01000", message);
          }
        });
  }

  /// Throws if the statement was cancelled, or the slot was lost or taken over.
  public void check(SlotLease lease) {
    session.interruption().check();
    lease.requireIntact();
    Work.step();
  }

  @Override
  public boolean hasTemporarySlot() {
    return !temporary.isEmpty();
  }

  /// Drops the temporary slots.
  @Override
  public void close() {
    closeResults();
    temporary.values().forEach(SlotLease::close);
    temporary.clear();
  }

  private void authorize() {
    // Even a look at a slot may show the work of a statement's first run.
    status.repetition().refuse();
    Authorizer.checkReplication(
        session.user().rights(), session.user().current(), "use replication slots");
  }

  private SlotLease acquire(String slot, boolean wait) {
    return services.slots().acquire(slot, processId, wait, session.interruption()::check);
  }

  private void closeResults() {
    results.forEach(Spool::close);
    results.clear();
  }

  @Override
  public ChangeStreams.Commands commands(StatementLifecycle lifecycle, StreamingClient client) {
    return new ReplicationCommands(
        session, services, writer, status, snapshots, lifecycle, this, client);
  }
}
