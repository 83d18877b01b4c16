package io.massifdb.systemcatalog.cluster;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.kvapi.Locality;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemState.NodeStatus;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `massif_internal.massif_nodes`: the members of the cluster.
public final class MassifNodes extends ListedTable {
  public MassifNodes() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_nodes");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    Map<Long, Long> sessions =
        rows.isWanted("connections") ? database.state().statistics().sessionsByNode() : Map.of();
    for (NodeStatus node : database.state().nodes()) {
      Locality place = node.locality();
      rows.add()
          .set("node_id", node.nodeId())
          .set("sql_address", node.sqlAddress())
          .set("rpc_address", node.rpcAddress())
          .set("http_address", node.httpAddress())
          .set("locality", place.region().isEmpty() ? place.zone() : place.toString())
          .set("region", place.region())
          .set("zone", place.zone())
          .set("version", node.version())
          .set("status", node.status())
          .set("connections", sessions.get(node.nodeId()))
          .set("is_current", node.current())
          .set("time_zone_version", known(node.rules().timeZones()))
          .set("time_zone_fingerprint", known(node.rules().timeZoneFingerprint()))
          .set("icu_version", known(node.rules().icu()));
    }
  }

  private static @Nullable String known(String text) {
    return text.isEmpty() ? null : text;
  }
}
