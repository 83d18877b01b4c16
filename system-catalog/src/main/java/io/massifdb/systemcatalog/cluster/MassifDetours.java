package io.massifdb.systemcatalog.cluster;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.NodeMetrics;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `massif_internal.massif_detours`: the nodes that reach another through a third. The rows come
/// from the nodes' metrics, so every role may read them.
public final class MassifDetours extends ListedTable {
  private static final String METRIC = "massif_detour_start_time_seconds";

  /// The text format sorts labels by name.
  private static final Pattern LABELS =
      Pattern.compile("cause=\"(\\w+)\",to=\"(\\d+)\",via=\"(\\d+)\"");

  public MassifDetours() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_detours");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    NodeMetrics metrics = database.state().metrics();
    database.state().warnIncomplete("massif_detours", metrics.gaps());
    for (NodeMetrics.Sample sample : metrics.samples()) {
      Matcher labels = LABELS.matcher(sample.labels());
      if (sample.name().equals(METRIC) && labels.matches()) {
        rows.add()
            .set("from_node", sample.nodeId())
            .set("to_node", Long.parseLong(labels.group(2)))
            .set("via_node", Long.parseLong(labels.group(3)))
            .set("since", Math.round(sample.value() * 1000) * 1000)
            .set("cause", labels.group(1));
      }
    }
  }
}
