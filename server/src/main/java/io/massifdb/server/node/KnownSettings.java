package io.massifdb.server.node;

import io.massifdb.backup.export.BackupSettings;
import io.massifdb.backup.restore.RestoreSettings;
import io.massifdb.changefeed.feed.FeedServices;
import io.massifdb.changefeed.slot.ReplicationSettings;
import io.massifdb.cluster.allocator.Thresholds;
import io.massifdb.cluster.repair.RepairSettings;
import io.massifdb.cluster.schedule.ScheduleRounds;
import io.massifdb.cluster.settings.MemberSettings;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.rangestore.StoreSettings;
import io.massifdb.rangestore.changes.StoreHistory;
import io.massifdb.sqlengine.state.DefaultIsolation;
import io.massifdb.sqlengine.state.localreads.NodeMirrors;
import io.massifdb.sqlengine.state.prepared.PreparedTransactions;
import io.massifdb.sqlengine.ttl.TtlSettings;
import io.massifdb.txnlayer.changes.ChangeReader;
import io.massifdb.txnlayer.oracle.OracleSettings;
import java.util.ArrayList;
import java.util.List;

/// The registry of cluster settings: SQL can set and show those that are listed here.
public final class KnownSettings {
  private KnownSettings() {}

  public static List<ClusterSetting<?>> all() {
    List<ClusterSetting<?>> all = new ArrayList<>();
    all.addAll(StoreSettings.ALL);
    all.addAll(MemberSettings.ALL);
    all.addAll(FeedServices.SETTINGS);
    all.add(ChangeReader.PAGE_BYTES);
    all.addAll(OracleSettings.ALL);
    all.add(StoreHistory.LOG_BYTES);
    all.addAll(BackupSettings.ALL);
    all.add(ScheduleRounds.INTERVAL);
    all.addAll(TtlSettings.ALL);
    all.add(NodeMirrors.MEMORY);
    all.add(PreparedTransactions.MAX);
    all.addAll(RestoreSettings.ALL);
    all.addAll(RepairSettings.ALL);
    all.addAll(Thresholds.SETTINGS);
    all.addAll(ReplicationSettings.ALL);
    all.add(DefaultIsolation.SETTING);
    all.add(PostgresVersion.SETTING);
    return all;
  }
}
