package io.massifdb.sqlfrontend.system;

import io.massifdb.catalog.SystemSchemas;

/// `massif_internal.massif_metrics`: what `/metrics` of each node says. That route is open to
/// anybody, so every role may read this too.
final class MassifMetrics extends ListedTable {
  MassifMetrics() {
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
