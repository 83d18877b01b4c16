package io.massifdb.expression.call;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port to the positions of a session's cursors, for WHERE CURRENT OF.
public interface CursorPositions {
  /// The primary key of the table's row on which the cursor stands; NULLs if an outer join found
  /// none. Fails with 34000 without such a cursor, and with 24000 if it stands on no such row.
  List<@Nullable Object> key(String cursor, long tableId, String tableName);
}
