package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.GroupItem;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.apache.calcite.util.ImmutableBitSet;

/// GROUP BY as the sets of keys that it stands for. A set holds the numbers of its keys.
final class GroupingSets {
  private final ToIntFunction<Expr> keys;

  /// @param keys gives each key its number
  GroupingSets(ToIntFunction<Expr> keys) {
    this.keys = keys;
  }

  static boolean areIn(List<GroupItem> items) {
    return Each.any(items, item -> item.kind() != GroupItem.Kind.KEYS);
  }

  /// @throws SqlException 54001 when they are too many
  List<ImmutableBitSet> expand(List<GroupItem> items) {
    double count = 1;
    for (GroupItem item : items) {
      count *= count(item);
    }
    if (count > Limits.GROUPING_SETS) {
      throw new SqlException(
          SqlState.STATEMENT_TOO_COMPLEX,
          "too many grouping sets present (maximum " + Limits.GROUPING_SETS + ")");
    }
    return product(Each.map(items, this::sets));
  }

  private static double count(GroupItem item) {
    return switch (item.kind()) {
      case KEYS -> 1;
      case ROLLUP -> item.items().size() + 1;
      case CUBE -> Math.pow(2, item.items().size());
      case SETS -> item.items().stream().mapToDouble(GroupingSets::count).sum();
    };
  }

  private List<ImmutableBitSet> sets(GroupItem item) {
    List<ImmutableBitSet> sets = new ArrayList<>();
    switch (item.kind()) {
      case KEYS -> sets.add(keysOf(item));
      case SETS -> item.items().forEach(inner -> sets.addAll(sets(inner)));
      case ROLLUP -> {
        sets.add(ImmutableBitSet.of());
        item.items().forEach(next -> sets.add(sets.getLast().union(keysOf(next))));
      }
      case CUBE ->
          sets.addAll(
              product(Each.map(item.items(), it -> List.of(ImmutableBitSet.of(), keysOf(it)))));
    }
    return sets;
  }

  private ImmutableBitSet keysOf(GroupItem item) {
    if (item.kind() != GroupItem.Kind.KEYS) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "ROLLUP and CUBE take expressions and lists of expressions only");
    }
    ImmutableBitSet.Builder set = ImmutableBitSet.builder();
    item.keys().forEach(key -> set.set(keys.applyAsInt(key)));
    return set.build();
  }

  /// Returns the unions of all combinations of one set per factor.
  private static List<ImmutableBitSet> product(List<List<ImmutableBitSet>> factors) {
    List<ImmutableBitSet> sets = List.of(ImmutableBitSet.of());
    for (List<ImmutableBitSet> factor : factors) {
      Work.checkpoint();
      List<ImmutableBitSet> longer = new ArrayList<>();
      for (ImmutableBitSet next : factor) {
        longer.addAll(Each.map(sets, next::union));
      }
      sets = longer;
    }
    return sets;
  }
}
