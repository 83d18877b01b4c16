package io.massifdb.execution.operator.apply;

import io.massifdb.execution.usage.TableUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// What a trial has read. It counts only if the trial takes the place of a real run.
final class HeldUsage implements TableUsage {
  private final List<Consumer<TableUsage>> held = new ArrayList<>();

  @Override
  public void read(long tableId, int indexId, long scans, long entries) {
    held.add(usage -> usage.read(tableId, indexId, scans, entries));
  }

  @Override
  public void fetched(long tableId, int indexId, long rows) {
    held.add(usage -> usage.fetched(tableId, indexId, rows));
  }

  void tell(TableUsage usage) {
    held.forEach(report -> report.accept(usage));
  }

  void clear() {
    held.clear();
  }
}
