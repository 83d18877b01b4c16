package io.massifdb.systemcatalog.cluster;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.ClusterSettingRow;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;

/// `massif_internal.massif_cluster_settings`: the values at this node. Only superusers see rows.
public final class MassifClusterSettings extends ListedTable {
  public MassifClusterSettings() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_cluster_settings");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    if (!database.context().rights().isUnrestricted()) {
      return;
    }
    for (ClusterSettingRow setting : database.state().clusterSettings()) {
      rows.add()
          .set("variable", setting.name())
          .set("value", setting.value())
          .set("setting_type", setting.type())
          .set("source", setting.source())
          .set("default_value", setting.defaultValue())
          .set("min_value", setting.min())
          .set("max_value", setting.max())
          .set("description", setting.description());
    }
  }
}
