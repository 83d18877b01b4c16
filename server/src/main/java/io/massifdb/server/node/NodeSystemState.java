package io.massifdb.server.node;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.health.RangeHealth;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeStates;
import io.massifdb.cluster.membership.Presence;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.planner.statistics.TableStatistics;
import io.massifdb.rangestore.StoreSettings;
import io.massifdb.rangestore.load.RangeLoad;
import io.massifdb.server.command.config.Setting;
import io.massifdb.server.placement.NodePlacementState;
import io.massifdb.sqlengine.state.settings.ShownSettings;
import io.massifdb.sqlengine.statement.command.ClusterSettingCommands;
import io.massifdb.systemcatalog.state.ClusterSettingRow;
import io.massifdb.systemcatalog.state.HoldStatus;
import io.massifdb.systemcatalog.state.NodeMetrics;
import io.massifdb.systemcatalog.state.PlacementState;
import io.massifdb.systemcatalog.state.RangeActivity;
import io.massifdb.systemcatalog.state.SlotStatus;
import io.massifdb.systemcatalog.state.SystemState;
import io.massifdb.systemcatalog.state.TtlStatus;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Supplies the running node's state to the system tables.
final class NodeSystemState implements SystemState {
  private final Node node;
  private final RelationSizes sizes;
  private final long startedMicros;

  NodeSystemState(Node node, RelationSizes sizes, long startedMicros) {
    this.node = node;
    this.sizes = sizes;
    this.startedMicros = startedMicros;
  }

  @Override
  public Long startedMicros() {
    return startedMicros;
  }

  @Override
  public List<Setting> settings() {
    return ShownSettings.all();
  }

  @Override
  public List<SessionActivity> sessions() {
    return node.backends().activities();
  }

  @Override
  public long estimatedRows(long tableId) {
    TableStatistics known = node.services().statistics().table(tableId);
    return known.equals(TableStatistics.UNKNOWN) ? -1 : Math.round(known.rows());
  }

  @Override
  public @Nullable Long lastSequenceValue(long sequenceId) {
    return node.services().sequences().last(sequenceId);
  }

  @Override
  public RowCounts rowCounts(TableDescriptor table) {
    return sizes.rows(table);
  }

  @Override
  public long sizeBytes(TableDescriptor table, IndexDescriptor index) {
    return sizes.bytes(table, index);
  }

  @Override
  public List<SlotStatus> slots() {
    return node.streams().slots().status();
  }

  @Override
  public List<NodeStatus> nodes() {
    StatusReport report = node.status();
    return report.members().stream()
        .map(member ->
            new NodeStatus(
                member.id().value(),
                member.sqlAddress(),
                member.rpcAddress(),
                member.httpAddress(),
                locality(member),
                member.version(),
                state(member.id(), report),
                member.id().equals(node.id()),
                member.rules()))
        .toList();
  }

  @Override
  public List<ClusterSettingRow> clusterSettings() {
    return ClusterSettingCommands.rows(
        node.version(), node.settings(), node.catalog().latest().postgresVersion());
  }

  @Override
  public List<TtlStatus> ttls() {
    return node.ttls().statuses();
  }

  @Override
  public List<HoldStatus> holds() {
    return node.services().history().holds().all().stream()
        .map(hold ->
            new HoldStatus(
                hold.name(),
                hold.owner(),
                hold.spans(),
                hold.at().millis(),
                hold.endMillis(),
                hold.lost()))
        .toList();
  }

  @Override
  public NodeMetrics metrics() {
    return node.clusterMetrics().table();
  }

  @Override
  public Optional<PlacementState> placement() {
    return Optional.of(
        new NodePlacementState(
            node::status,
            node.catalog()::latest,
            node.placements(),
            () -> node.settings().get(StoreSettings.GC_TTL),
            node.leaseholders()));
  }

  /// A node of an earlier release registers no locality, but tells its zone.
  private Locality locality(NodeDescriptor member) {
    Presence presence = node.directory().presence(member.id());
    return presence == null || !member.locality().equals(Locality.NONE)
        ? member.locality()
        : new Locality("", presence.zone());
  }

  private String state(NodeId member, StatusReport report) {
    String state = NodeStates.of(member, report);
    Presence presence = node.directory().presence(member);
    boolean draining = presence != null && presence.state() == Presence.State.DRAINING;
    return switch (state) {
      case NodeStates.LIVE -> draining ? "draining" : "up";
      case NodeStates.UNREACHABLE -> "down";
      default -> state;
    };
  }

  @Override
  public List<RangeStatus> ranges() {
    CatalogSnapshot catalog = node.catalog().latest();
    StatusReport report = node.status();
    RangeHealth health = RangeHealth.of(report, node.placements().currentOrDefault());
    return report.ranges().stream().map(range -> status(range, catalog, health)).toList();
  }

  private static RangeStatus status(
      RangeReport range, CatalogSnapshot catalog, RangeHealth health) {
    NodeId leaseholder = range.leaseholder();
    return new RangeStatus(
        range.id(),
        HexFormat.of().formatHex(range.start().bytes()),
        HexFormat.of().formatHex(range.end().bytes()),
        table(range.start(), catalog),
        leaseholder == null ? null : (long) leaseholder.value(),
        range.replicas().stream().map(replica -> (long) replica.value()).toList(),
        Objects.requireNonNullElse(range.knownBytes(), -1L),
        health.state(range.start(), range.replicas(), range.learners()).label(),
        activity(range.load()));
  }

  private static @Nullable RangeActivity activity(@Nullable RangeLoad load) {
    return load == null
        ? null
        : new RangeActivity(
            Math.round(load.reads() * 10) / 10.0,
            Math.round(load.writes() * 10) / 10.0,
            load.medianKey(),
            load.mostlyOneKey());
  }

  /// The table whose keys the range starts with, or one of the tenant group that it starts with.
  private static @Nullable String table(Key start, CatalogSnapshot catalog) {
    long group = GroupKeys.isEdge(start) ? GroupKeys.group(start) : GroupKeys.NONE;
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table
          && !table.isView()
          && (group == GroupKeys.NONE
              ? table.storageId().span().contains(start)
              : table.tenancy().groupNumber() == group && !table.isPartitioned())) {
        String schema = catalog.schema(table.schemaId()).map(it -> it.name()).orElse("");
        return schema + "." + table.name();
      }
    }
    return null;
  }
}
