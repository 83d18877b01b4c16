package io.massifdb.planner.join;

import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.piece.LookupTarget;
import io.massifdb.planner.piece.Piece;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the cheapest join tree, including bushy ones, by dynamic programming over all sets of
/// relations (DPsub of Moerkotte and Neumann, VLDB 2006). It takes 3^n steps of a few
/// multiplications each, and builds no plan until the tree is known. Cross joins are considered
/// only if the conditions do not connect all relations. The cost model is [JoinCosts].
final class JoinSearch {
  sealed interface Tree {
    record Relation(int number) implements Tree {}

    record Joined(Tree left, Tree right) implements Tree {}
  }

  private final JoinGraph graph;
  private final double[] costs;
  private final double[] rows;
  private final int[] lefts;
  private final @Nullable LookupPaths paths;

  /// The cost of one lookup, by relation and by the set of columns with known values.
  private final Map<Integer, Map<Set<Integer>, Double>> lookups = new HashMap<>();

  private JoinSearch(JoinGraph graph, @Nullable LookupPaths paths) {
    this.graph = graph;
    this.paths = paths;
    int sets = 1 << graph.size();
    this.costs = new double[sets];
    this.rows = new double[sets];
    this.lefts = new int[sets];
  }

  /// @param paths null if lookup joins are disabled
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
        costs[set] = wholeCost(Integer.numberOfTrailingZeros(set), (costs.length - 1) ^ set);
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

  private double wholeCost(int relation, int others) {
    Piece piece = graph.piece(relation);
    LookupTarget target = piece.lookup();
    return paths == null || target == null
        ? piece.scanCost()
        : paths.wholeCost(piece, paths.cheapest(target, graph.given(relation, others)::contains));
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
