package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.expression.function.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.WindowSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.jspecify.annotations.Nullable;

/// One SELECT, as far as its expressions must know it: the calls that it computes below them. Equal
/// calls share a column.
public final class QueryLevel {
  /// @param filter null without FILTER
  public record AggregateUse(
      SqlAggFunction function,
      boolean distinct,
      List<RexNode> arguments,
      List<RexFieldCollation> order,
      @Nullable RexNode filter) {}

  /// A call of a set-returning function.
  ///
  /// @param type of a row of the set, with the names of its fields where they are known
  /// @param nesting how many sets stand inside one another in the arguments
  public record SetUse(
      ResolvedFunction function, List<RexNode> arguments, SqlType type, int nesting) {}

  private final int depth;
  private final List<RangeEntry> entries = new ArrayList<>();
  private final Map<String, WindowSpec> namedWindows = new HashMap<>();
  private final Map<AggregateUse, Column> aggregates = new LinkedHashMap<>();
  private final Map<RexNode, Column> windows = new LinkedHashMap<>();
  private final Map<SetUse, Column> sets = new LinkedHashMap<>();

  QueryLevel(int depth) {
    this.depth = depth;
  }

  /// How many queries are around it.
  public int depth() {
    return depth;
  }

  /// All of its FROM so far, in sight or not.
  public List<RangeEntry> entries() {
    return entries;
  }

  /// Those of the WINDOW clause, each with what it takes from its base.
  public Map<String, WindowSpec> namedWindows() {
    return namedWindows;
  }

  public Map<AggregateUse, Column> aggregates() {
    return aggregates;
  }

  /// The keys are `RexOver`s.
  public Map<RexNode, Column> windows() {
    return windows;
  }

  public Map<SetUse, Column> sets() {
    return sets;
  }
}
