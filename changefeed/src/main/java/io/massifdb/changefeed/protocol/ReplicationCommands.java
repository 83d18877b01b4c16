package io.massifdb.changefeed.protocol;

import io.massifdb.changefeed.decode.StreamServices;
import io.massifdb.changefeed.pgoutput.OutputOptions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Lsns;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.StreamingClient;
import io.massifdb.sqlengine.execution.portal.TextRows;
import io.massifdb.sqlengine.session.services.ChangeStreams;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.SnapshotIdentifier;
import io.massifdb.sqlengine.transaction.SnapshotSharing;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.txnlayer.ExportedSnapshot;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs the commands of a replication connection. Confined to the session's thread.
public final class ReplicationCommands implements ChangeStreams.Commands {
  private final SessionContext session;
  private final StreamServices services;
  private final MessageWriter writer;
  private final BlockStatus status;
  private final SnapshotSharing snapshots;
  private final StatementLifecycle lifecycle;
  private final SessionReplication slots;
  private final StreamingClient client;

  /// Keeps the snapshot of the last CREATE_REPLICATION_SLOT importable until the next command.
  private @Nullable Transaction exporter;

  public ReplicationCommands(
      SessionContext session,
      StreamServices services,
      MessageWriter writer,
      BlockStatus status,
      SnapshotSharing snapshots,
      StatementLifecycle lifecycle,
      SessionReplication slots,
      StreamingClient client) {
    this.session = session;
    this.services = services;
    this.writer = writer;
    this.status = status;
    this.snapshots = snapshots;
    this.lifecycle = lifecycle;
    this.slots = slots;
    this.client = client;
  }

  /// False if the text is SQL, which the caller then runs.
  @Override
  public boolean run(String text) {
    close();
    Command command = CommandParser.parse(text);
    if (command == null) {
      return false;
    }
    if (status.isFailed()) {
      throw new SqlException(
          SqlState.IN_FAILED_SQL_TRANSACTION,
          "current transaction is aborted, commands ignored until end of transaction block");
    }
    lifecycle.textArrives(text);
    lifecycle.runUntimed(
        text,
        () -> {
          switch (command) {
            case Command.IdentifySystem _ -> identify();
            case Command.CreateSlot create -> create(create);
            case Command.DropSlot drop -> {
              slots.drop(drop.slot(), drop.waits());
              writer.commandComplete("DROP_REPLICATION_SLOT");
            }
            case Command.Start start -> start(start);
          }
        });
    return true;
  }

  /// Ends the export of a snapshot.
  @Override
  public void close() {
    if (exporter != null) {
      exporter.rollback();
      exporter = null;
    }
  }

  private void identify() {
    writer.rowDescription(
        List.of(
            TextRows.column("systemid"),
            new ResultSink.Column("timeline", 0, 0, SqlType.INT4, (short) 0),
            TextRows.column("xlogpos"),
            TextRows.column("dbname")));
    row(
        Long.toString(services.slots().systemId()),
        "1",
        Lsns.format(slots.currentLsn()),
        services
            .catalog()
            .latest()
            .database(session.databaseId())
            .map(it -> it.name())
            .orElse(null));
    writer.commandComplete("IDENTIFY_SYSTEM");
  }

  private void create(Command.CreateSlot create) {
    Command.Snapshot wanted = create.snapshot();
    if (wanted == Command.Snapshot.EXPORT && status.inBlock()) {
      throw misplaced("(SNAPSHOT 'export') must not be called inside a transaction");
    }
    if (wanted == Command.Snapshot.USE && !status.inBlock()) {
      throw misplaced("(SNAPSHOT 'use') must be called inside a transaction");
    }
    @Nullable String[] identifier = new @Nullable String[1];
    long lsn =
        slots.create(
            create.slot(),
            create.plugin(),
            create.temporary(),
            create.twoPhase(),
            () -> {
              exporter = services.transactions().begin(IsolationLevel.REPEATABLE_READ, true);
              ExportedSnapshot snapshot = exporter.reads().exportSnapshot();
              String text = new SnapshotIdentifier(session.databaseId(), snapshot).text();
              if (wanted == Command.Snapshot.USE) {
                snapshots.importSnapshot(text);
              }
              if (wanted == Command.Snapshot.EXPORT) {
                identifier[0] = text;
              } else {
                close();
              }
              return snapshot.timestamp();
            });
    writer.rowDescription(
        Stream.of("slot_name", "consistent_point", "snapshot_name", "output_plugin")
            .map(TextRows::column)
            .toList());
    row(create.slot(), Lsns.format(lsn), identifier[0], create.plugin());
    writer.commandComplete("CREATE_REPLICATION_SLOT");
  }

  private static SqlException misplaced(String how) {
    return new SqlException(SqlState.ACTIVE_SQL_TRANSACTION, "CREATE_REPLICATION_SLOT ... " + how);
  }

  private void start(Command.Start start) {
    if (status.inBlock()) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION,
          "START_REPLICATION cannot run inside a transaction block");
    }
    // A position of another cluster would silently skip every change up to it.
    if (start.lsn() < 0 || start.lsn() > slots.currentLsn()) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "requested starting point %s lies in the future".formatted(Lsns.format(start.lsn())));
    }
    slots.use(
        start.slot(),
        lease ->
            new Sender(services, writer, client, slots, lease, OutputOptions.of(start.options()))
                .run(start.lsn()));
    writer.copyDone();
    // PostgreSQL sends both tags, and its subscriber expects them.
    writer.commandComplete("COPY 0");
    writer.commandComplete("START_REPLICATION");
  }

  private void row(@Nullable String... values) {
    writer.beginRow(values.length);
    for (String value : values) {
      writer.value(value == null ? null : writer.encoding().encode(value));
    }
    writer.endRow();
  }
}
