package io.massifdb.execution.trigger;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.value.RecordValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The arguments of a trigger function.
///
/// @param oldRow null for INSERT and for a statement trigger
/// @param newRow null for DELETE and for a statement trigger
public record TriggerCall(
    TriggerSite site,
    @Nullable RecordValue oldRow,
    @Nullable RecordValue newRow,
    List<TransitionTable> tables) {
  /// The rows that a statement changed, of the site's row type. The caller closes them.
  public record TransitionTable(String name, RowSpool rows) {}

  public Trigger trigger() {
    return site.trigger();
  }
}
