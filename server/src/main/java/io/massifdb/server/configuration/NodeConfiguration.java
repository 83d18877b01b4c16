package io.massifdb.server.configuration;

import io.massifdb.cluster.allocator.AllocatorSettings;
import io.massifdb.rangestore.MvccSettings;
import io.massifdb.rangestore.StoreSettings;
import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.NodeMemory;
import io.massifdb.server.seam.archive.DirectoryRules;
import io.massifdb.server.security.Certificates;
import io.massifdb.server.security.encryption.KeySource;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// How one node of production runs. It opens no listener for an empty address.
///
/// @param data its directory; created if absent
/// @param sql `host:port` for SQL clients; port 0 takes a free one
/// @param rpc `host:port` for other nodes
/// @param http `host:port` for health, metrics and the page
/// @param join RPC addresses of the founders-to-be; empty for a cluster of this node alone
/// @param trust ask for no passwords
/// @param certificates null for plain text
/// @param rangeSplitBytes a range above this size is split
/// @param gcTtl how long versions stay readable that are not the newest any more
/// @param deadAfter a node that is silent for so long is replaced
/// @param leases what leaseholders assume of clocks
/// @param acceptsClock the wall clock is right, though it be far beyond the last timestamp
/// @param memory this node's share of the memory of its process
/// @param advertised the addresses that the node registers
/// @param backups where SQL may keep backups on this node's file system
/// @param storeKey where the key of the data directory comes from; null for a plain directory
public record NodeConfiguration(
    Path data,
    String sql,
    String rpc,
    String http,
    List<String> join,
    boolean trust,
    @Nullable Certificates certificates,
    long rangeSplitBytes,
    Duration gcTtl,
    Duration deadAfter,
    LeaseSettings leases,
    boolean acceptsClock,
    NodeMemory memory,
    LoginSettings logins,
    AuditSettings audit,
    Advertised advertised,
    TelemetrySettings telemetry,
    DirectoryRules backups,
    @Nullable KeySource storeKey) {
  public static final long RANGE_SPLIT_BYTES = StoreSettings.SPLIT_SIZE.defaultValue();
  public static final Duration GC_TTL = MvccSettings.DEFAULT.gcTtl();
  public static final Duration DEAD_AFTER = AllocatorSettings.DEFAULT.deadAfter();

  public NodeConfiguration {
    join = List.copyOf(join);
    if (gcTtl.isNegative() || gcTtl.isZero()) {
      throw new IllegalArgumentException("the time to live of old versions must be positive");
    }
    if (deadAfter.isNegative() || deadAfter.isZero()) {
      throw new IllegalArgumentException("the silence of dead nodes must be positive");
    }
  }

  /// Does not encrypt.
  public NodeConfiguration(
      Path data,
      String sql,
      String rpc,
      String http,
      List<String> join,
      boolean trust,
      @Nullable Certificates certificates,
      long rangeSplitBytes,
      Duration gcTtl,
      Duration deadAfter,
      LeaseSettings leases,
      boolean acceptsClock,
      NodeMemory memory,
      LoginSettings logins,
      AuditSettings audit,
      Advertised advertised,
      TelemetrySettings telemetry,
      DirectoryRules backups) {
    this(
        data,
        sql,
        rpc,
        http,
        join,
        trust,
        certificates,
        rangeSplitBytes,
        gcTtl,
        deadAfter,
        leases,
        acceptsClock,
        memory,
        logins,
        audit,
        advertised,
        telemetry,
        backups,
        null);
  }

  /// Advertises the listening addresses.
  public NodeConfiguration(
      Path data,
      String sql,
      String rpc,
      String http,
      List<String> join,
      boolean trust,
      @Nullable Certificates certificates,
      long rangeSplitBytes,
      Duration gcTtl,
      Duration deadAfter,
      LeaseSettings leases,
      boolean acceptsClock,
      NodeMemory memory,
      LoginSettings logins,
      AuditSettings audit) {
    this(
        data,
        sql,
        rpc,
        http,
        join,
        trust,
        certificates,
        rangeSplitBytes,
        gcTtl,
        deadAfter,
        leases,
        acceptsClock,
        memory,
        logins,
        audit,
        Advertised.AS_LISTENING,
        TelemetrySettings.OFF,
        DirectoryRules.ANYWHERE);
  }

  public NodeConfiguration withStoreKey(@Nullable KeySource source) {
    return new NodeConfiguration(
        data,
        sql,
        rpc,
        http,
        join,
        trust,
        certificates,
        rangeSplitBytes,
        gcTtl,
        deadAfter,
        leases,
        acceptsClock,
        memory,
        logins,
        audit,
        advertised,
        telemetry,
        backups,
        source);
  }

  /// Returns [#backups], restricted to exclude the node's own directories.
  public DirectoryRules backupDirectories() {
    return backups.outside(
        certificates == null ? List.of(data) : List.of(data, certificates.directory()));
  }
}
