package io.massifdb.systemcatalog.cluster;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.NodeMetrics;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `massif_internal.massif_metrics`: each node's `/metrics`. That route needs no login, so every
/// role may read this too.
public final class MassifMetrics extends ListedTable {
  public MassifMetrics() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_metrics");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    NodeMetrics metrics = database.state().metrics();
    database.state().warnIncomplete("massif_metrics", metrics.gaps());
    for (NodeMetrics.Sample sample : metrics.samples()) {
      rows.add()
          .set("node_id", sample.nodeId())
          .set("name", sample.name())
          .set("labels", sample.labels())
          .set("value", sample.value());
    }
  }
}
