package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import java.util.stream.Stream;

/// The kinds of change that a statement makes. They decide whether a view's INSTEAD OF triggers do
/// the work, or the relation below the view is changed.
record ViewEvents(List<Trigger.Event> events) {
  static ViewEvents of(Statement.Change change) {
    return new ViewEvents(
        switch (change) {
          case Statement.Insert _ -> List.of(Trigger.Event.INSERT);
          case Statement.Update _ -> List.of(Trigger.Event.UPDATE);
          case Statement.Delete _ -> List.of(Trigger.Event.DELETE);
          case Statement.Merge it ->
              it.clauses().stream().flatMap(clause -> eventOf(clause.action())).toList();
        });
  }

  private static Stream<Trigger.Event> eventOf(Statement.MergeAction action) {
    return switch (action) {
      case Statement.MergeAction.Insert _ -> Stream.of(Trigger.Event.INSERT);
      case Statement.MergeAction.Update _ -> Stream.of(Trigger.Event.UPDATE);
      case Statement.MergeAction.Delete _ -> Stream.of(Trigger.Event.DELETE);
      case Statement.MergeAction.Nothing _ -> Stream.empty();
    };
  }

  /// True also for a MERGE that does nothing.
  boolean areAllReplaced(TableDescriptor view) {
    return Each.all(events, view.triggers()::replaces);
  }

  /// Names the first change that has no trigger, as an error does: `insert into`.
  String verb(TableDescriptor view) {
    return switch (Each.filter(events, it -> !view.triggers().replaces(it)).getFirst()) {
      case UPDATE -> "update";
      case DELETE -> "delete from";
      default -> "insert into";
    };
  }

  /// Refuses a MERGE that would change some rows by triggers and others directly.
  void requireNoneReplaced(TableDescriptor view) {
    if (Each.any(events, view.triggers()::replaces)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot merge into view \"" + view.name() + "\"",
          "MERGE is not supported for views with INSTEAD OF triggers for some actions but not all.",
          "To enable merging into the view, either provide a full set of INSTEAD OF triggers or"
              + " drop the existing INSTEAD OF triggers.");
    }
  }
}
