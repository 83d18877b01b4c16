package io.massifdb.catalog.descriptor;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RowStamps;
import java.util.ArrayList;
import java.util.List;

/// The hidden last column through which a scan reads the [stamps][RowStamps] of rows. No stored
/// descriptor has it.
public final class StampColumn {
  public static final String NAME = "........xmin........";

  private StampColumn() {}

  public static TableDescriptor addTo(TableDescriptor table) {
    List<ColumnDescriptor> columns = new ArrayList<>(table.columns());
    columns.add(
        ColumnDescriptor.of(RowStamps.COLUMN_ID, NAME, SqlType.INT8, false).withHidden(true));
    return table.withColumns(columns);
  }

  public static boolean isIn(TableDescriptor table) {
    return !table.columns().isEmpty() && table.columns().getLast().id() == RowStamps.COLUMN_ID;
  }

  /// Returns a partition as a scan of its ancestor reads it.
  public static TableDescriptor passDown(TableDescriptor scanned, TableDescriptor partition) {
    return isIn(scanned) ? addTo(partition) : partition;
  }
}
