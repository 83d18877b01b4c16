package io.massifdb.planner.join;

import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.piece.LookupTarget;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the cheapest tree, bushy ones included, by dynamic programming over all sets of relations
/// (DPsub of Moerkotte and Neumann, VLDB 2006). Its effort is 3 to the power of the number of
/// relations, each step a few multiplications; no plan is built before the tree is known. Products
/// without a condition are considered only where the conditions do not connect all relations.
///
/// What joins cost stands in [JoinCosts].
final class JoinSearch {
  /// A join tree: a relation, or a join of two trees.
  sealed interface Tree {
    record Relation(int number) implements Tree {}

    record Joined(Tree left, Tree right) implements Tree {}
  }

  private final JoinGraph graph;
  private final double[] costs;
  private final double[] rows;
  private final int[] lefts;
  private final @Nullable LookupPaths paths;

  /// Cost of one lookup in a relation, by what is given of its columns.
  private final Map<Integer, Map<Set<Integer>, Double>> lookups = new HashMap<>();

  private JoinSearch(JoinGraph graph, @Nullable LookupPaths paths) {
    this.graph = graph;
    this.paths = paths;
    int sets = 1 << graph.size();
    this.costs = new double[sets];
    this.rows = new double[sets];
    this.lefts = new int[sets];
  }

  /// @param paths null when joins may not look up
  static Tree cheapest(JoinGraph graph, @Nullable LookupPaths paths) {
    JoinSearch search = new JoinSearch(graph, paths);
    int all = (1 << graph.size()) - 1;
    search.run(/* products= */ false);
    if (search.costs[all] == Double.POSITIVE_INFINITY) {
      search.run(/* products= */ true);
    }
    return search.tree(all);
  }

  private void run(boolean products) {
    for (int set = 1; set < costs.length; set++) {
      rows[set] = graph.rows(set);
      if (Integer.bitCount(set) == 1) {
        costs[set] = graph.piece(Integer.numberOfTrailingZeros(set)).scanCost();
        continue;
      }
      costs[set] = Double.POSITIVE_INFINITY;
      // Every pair of complementary subsets twice, once in each order.
      for (int left = (set - 1) & set; left > 0; left = (left - 1) & set) {
        int right = set ^ left;
        double inputs = costs[left] == Double.POSITIVE_INFINITY ? costs[left] : 0;
        if (inputs == 0 && (products || graph.connects(left, right))) {
          consider(set, left, right);
        }
      }
    }
  }

  private void consider(int set, int left, int right) {
    double joined = costs[right] + JoinCosts.hash(rows[left], rows[right], rows[set]);
    if (paths != null && Integer.bitCount(right) == 1) {
      int relation = Integer.numberOfTrailingZeros(right);
      double lookup = lookupCost(relation, graph.given(relation, left));
      joined = Math.min(joined, JoinCosts.REQUEST + rows[left] * lookup);
    }
    double cost = costs[left] + joined + rows[set] * JoinCosts.OUTPUT;
    if (cost < costs[set]) {
      costs[set] = cost;
      lefts[set] = left;
    }
  }

  private double lookupCost(int relation, Set<Integer> given) {
    LookupPaths known = paths;
    LookupTarget target = graph.piece(relation).lookup();
    if (known == null || target == null || given.isEmpty()) {
      return Double.POSITIVE_INFINITY;
    }
    return lookups
        .computeIfAbsent(relation, _ -> new HashMap<>())
        .computeIfAbsent(
            given,
            _ -> {
              LookupPaths.Path path = known.cheapest(target, given::contains);
              return path == null ? Double.POSITIVE_INFINITY : path.cost();
            });
  }

  private Tree tree(int set) {
    if (Integer.bitCount(set) == 1) {
      return new Tree.Relation(Integer.numberOfTrailingZeros(set));
    }
    return new Tree.Joined(tree(lefts[set]), tree(set ^ lefts[set]));
  }
}
