package io.massifdb.systemcatalog.cluster;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.PlacementState;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;

/// `massif_internal.massif_placement_violations`: how ranges differ from their zone configurations.
public final class MassifPlacementViolations extends ListedTable {
  public MassifPlacementViolations() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_placement_violations");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (PlacementState.RangeViolation violation :
        database.state().placement().map(PlacementState::violations).orElse(List.of())) {
      rows.add()
          .set("range_id", violation.rangeId())
          .set("table_name", violation.tableName())
          .set("violation", violation.kind())
          .set("detail", violation.detail());
    }
  }
}
