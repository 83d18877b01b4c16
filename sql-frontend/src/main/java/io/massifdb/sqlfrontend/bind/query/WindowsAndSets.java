package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;

/// The window functions and set-returning functions of a query, which come after its grouping.
public final class WindowsAndSets {
  private final Map<Column, RexNode> windows = new LinkedHashMap<>();
  private final Map<Column, QueryLevel.SetUse> sets = new LinkedHashMap<>();

  public WindowsAndSets(QueryLevel level) {
    level.windows().forEach((over, column) -> windows.put(column, over));
    level.sets().forEach((set, column) -> sets.put(column, set));
  }

  /// Removes the sets that the expressions read, and those in their arguments.
  Map<Column, QueryLevel.SetUse> takeSetsOf(List<RexNode> expressions) {
    Map<Column, QueryLevel.SetUse> taken = new LinkedHashMap<>();
    for (RexNode expression : sets.isEmpty() ? List.<RexNode>of() : expressions) {
      for (Column.Reference reference : ColumnRewriter.references(expression)) {
        QueryLevel.SetUse set = sets.remove(reference.column());
        if (set != null) {
          taken.put(reference.column(), set);
          taken.putAll(takeSetsOf(set.arguments()));
        }
      }
    }
    return taken;
  }

  void replaceAll(UnaryOperator<RexNode> change) {
    windows.replaceAll((_, over) -> change.apply(over));
    sets.replaceAll((_, set) ->
        new QueryLevel.SetUse(
            set.function(),
            set.arguments().stream().map(change).toList(),
            set.type(),
            set.nesting()));
  }

  /// Adds a column for each call.
  ///
  /// @param readers all expressions that are later evaluated over the rows
  public Rows apply(Rows rows, List<RexNode> readers, Scope scope) {
    return apply(rows, readers, UnaryOperator.identity(), scope);
  }

  /// @param beforeSets transforms the rows after the windows, if set-returning functions follow
  Rows apply(Rows rows, List<RexNode> readers, UnaryOperator<Rows> beforeSets, Scope scope) {
    // A window that is ordered by a set sees its rows.
    Rows expanded = SetExpansion.apply(rows, takeSetsOf(List.copyOf(windows.values())), scope);
    Rows input = windows.isEmpty() ? expanded : windows(expanded, readers);
    return sets.isEmpty() ? input : SetExpansion.apply(beforeSets.apply(input), sets, scope);
  }

  /// A window holds its rows in memory, so it carries only the columns that are read.
  private Rows windows(Rows rows, List<RexNode> readers) {
    Set<Column> read = new HashSet<>();
    Stream.concat(readers.stream(), sets.values().stream().flatMap(it -> it.arguments().stream()))
        .forEach(reader -> ColumnRewriter.references(reader).forEach(it -> read.add(it.column())));
    Map<Column, RexNode> carried = new LinkedHashMap<>();
    rows.columns().stream().filter(read::contains).forEach(it -> carried.put(it, it.read()));
    carried.putAll(windows);
    return rows.compute(List.copyOf(carried.values()), List.copyOf(carried.keySet()));
  }
}
