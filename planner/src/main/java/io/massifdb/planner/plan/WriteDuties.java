package io.massifdb.planner.plan;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The work that a write must do besides storing rows and looking up the keys that they refer to.
///
/// @param triggers the triggers that may fire, in name order
/// @param rowType the type of OLD and NEW
/// @param ofView whether nothing is stored, and INSTEAD OF triggers do the work
/// @param keys the deferrable keys whose values may change
/// @param periods the foreign keys with a period whose values may change
public record WriteDuties(
    List<PlannedTrigger> triggers,
    SqlType rowType,
    boolean ofView,
    List<DeferrableKey> keys,
    List<PeriodReference> periods) {
  public static final WriteDuties NONE =
      new WriteDuties(List.of(), SqlType.UNKNOWN, false, List.of(), List.of());

  public WriteDuties {
    triggers = List.copyOf(triggers);
    keys = List.copyOf(keys);
    periods = List.copyOf(periods);
  }

  /// A trigger for one of its events.
  ///
  /// @param condition WHEN, over `old table row ++ new table row`
  public record PlannedTrigger(
      Trigger trigger, Trigger.Event event, @Nullable Expression condition) {}

  /// @param oid the oid of the key's index
  /// @param columns ordinals in the table row
  /// @param condition the ordinal of its predicate; -1 for none
  public record DeferrableKey(
      long oid, List<Integer> columns, int condition, boolean nullsConflict) {
    /// Whether the table row can conflict with another.
    public boolean covers(@Nullable Object[] row) {
      return (condition < 0 || Boolean.TRUE.equals(row[condition]))
          && (nullsConflict || Each.all(columns, ordinal -> row[ordinal] != null));
    }
  }

  /// A foreign key with a period. Several rows may cover it, so a query checks it after the
  /// statement.
  ///
  /// @param columns ordinals in the table row
  public record PeriodReference(long keyOid, List<Integer> columns, boolean matchFull) {}

  /// Only a statement without duties may use a fast path that bypasses the operators.
  public boolean isEmpty() {
    return triggers.isEmpty() && !ofView && keys.isEmpty() && periods.isEmpty();
  }

  public WriteDuties only(Predicate<Trigger> kept) {
    return new WriteDuties(
        Each.filter(triggers, it -> kept.test(it.trigger())), rowType, ofView, keys, periods);
  }

  /// Whether a trigger may set columns that the statement does not.
  public boolean mayChangeRows() {
    return triggers.stream()
        .anyMatch(it -> it.trigger().forEachRow() && it.trigger().time() == Trigger.Time.BEFORE);
  }
}
