package io.massifdb.systemcatalog.replication;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.Lsns;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SlotStatus;
import io.massifdb.systemcatalog.state.SystemState;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_stat_replication`: the sessions of the cluster that stream from a slot.
public final class PgStatReplication extends ListedTable {
  public PgStatReplication() {
    super("pg_stat_replication");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    List<SlotStatus> streaming =
        database.state().slots().stream().filter(it -> it.sender() != null).toList();
    if (streaming.isEmpty()) {
      return;
    }
    Rights rights = database.context().rights();
    for (SystemState.SessionActivity session : database.state().sessions()) {
      for (SlotStatus slot : streaming) {
        if (slot.processId() != session.processId()) {
          continue;
        }
        RowSet.Row row =
            rows.add()
                .set("pid", session.processId())
                .set("usesysid", database.roleOid(Owner.named(session.user())))
                .set("usename", session.user())
                .set("application_name", session.applicationName());
        if (rights.isUnrestricted() || rights.has(PredefinedRole.READ_ALL_STATS)) {
          addDetails(row, session, slot);
        }
      }
    }
  }

  private static void addDetails(
      RowSet.Row row, SystemState.SessionActivity session, SlotStatus slot) {
    SlotStatus.Sender sender = requireNonNull(slot.sender());
    row.set("client_addr", session.clientAddress())
        .set("client_port", session.clientPort())
        .set("backend_start", session.startedMicros() + DateTimes.MICROS_2000)
        .set("state", sender.caughtUp() ? "streaming" : "catchup")
        .set("sent_lsn", known(sender.sentLsn()))
        .set("write_lsn", known(sender.writeLsn()))
        .set("flush_lsn", known(sender.flushLsn()))
        .set("replay_lsn", known(sender.replayLsn()))
        .set("flush_lag", new Interval(0, 0, slot.lagMillis() * 1000))
        .set("sync_priority", 0)
        .set("sync_state", "async")
        .set("reply_time", sender.replyMicros() == 0 ? null : sender.replyMicros());
  }

  private static byte @Nullable [] known(long lsn) {
    return lsn == 0 ? null : Lsns.datum(lsn);
  }
}
