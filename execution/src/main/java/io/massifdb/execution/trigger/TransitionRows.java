package io.massifdb.execution.trigger;

import io.massifdb.execution.operator.BatchBuilder;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.List;

/// The old or the new rows of a transition table, in bounded memory.
final class TransitionRows implements AutoCloseable {
  private static final int RECENT_MAX = 64;

  private final RowSpool spool;
  private final BatchBuilder recent;

  TransitionRows(List<SqlType> types, Workspace workspace) {
    spool = new RowSpool(types, workspace);
    recent = new BatchBuilder(types);
  }

  void add(RecordValue row) {
    recent.appendDatums(row.values().toArray());
    if (recent.size() >= RECENT_MAX) {
      spool.append(recent.take());
    }
  }

  /// Those added so far.
  RowSpool all() {
    if (recent.size() > 0) {
      spool.append(recent.take());
    }
    return spool;
  }

  @Override
  public void close() {
    spool.close();
  }
}
