package io.massifdb.planner.join;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.cost.PlanCosts;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.LookupTarget;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.piece.RowGoals;
import io.massifdb.planner.piece.RowOrders;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.NestedLoopJoin;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Chooses the algorithm for a join of two pieces that use the same column numbering.
public final class JoinBuilder {
  /// A join that runs for each outer row must be estimated this many times cheaper, because its
  /// cost grows with any error in the estimate of those rows.
  private static final double GAIN_MIN = 2;

  /// The most rows, by estimate, of a right side that an ordered join holds in memory.
  private static final double HELD_ROWS_MAX = 1000;

  /// Also limits the cost of reading the right side, in case the estimate of its filter is far off.
  private static final double HELD_COST_MAX = 100_000;

  private final CardinalityEstimator estimator;
  private final PlannerSettings settings;
  private final LookupPaths paths;
  private final PlanCosts costs;
  private final ParameterizedJoins parameterized;

  public JoinBuilder(CardinalityEstimator estimator, PlannerSettings settings, RowGoals goals) {
    this.costs = goals.costs();
    this.parameterized = new ParameterizedJoins(goals);
    this.settings = settings;
    this.estimator = estimator;
    this.paths = new LookupPaths(estimator, settings.allows(Technique.INDEX_SCAN));
  }

  /// Returns null if lookup joins are disabled.
  @Nullable LookupPaths lookupPaths() {
    return settings.allows(Technique.LOOKUP_JOIN) ? paths : null;
  }

  Piece join(JoinKind kind, Piece left, Piece right, List<Expression> conjuncts) {
    return join(kind, left, right, conjuncts, false);
  }

  /// @param mayRepeat for a left join, whether an outer row that has a match may also appear
  ///   unmatched
  public Piece join(
      JoinKind kind, Piece left, Piece right, List<Expression> conjuncts, boolean mayRepeat) {
    Conditions conditions = Conditions.of(conjuncts, left, right);
    Piece best = direct(kind, left, right, conditions, mayRepeat);
    if (!settings.allows(Technique.LOOKUP_JOIN) || conjuncts.isEmpty()) {
      return best;
    }
    // The lookups of a plain read have been weighed against reading it whole.
    double cost =
        best.plan() instanceof PhysicalPlan.LookupJoin || best.plan() instanceof PhysicalPlan.Apply
            ? costs.total(best.plan())
            : costs.total(best.plan()) + conflicts(left) + conflicts(right);
    Piece cheapest = best;
    for (Piece outer : kind == JoinKind.INNER ? List.of(left, right) : List.of(left)) {
      Piece inner = outer.equals(left) ? right : left;
      if (costs.total(outer.plan()) + outer.rows() * PlanCosts.READ * GAIN_MIN < cost) {
        Piece each = parameterized.join(kind, outer, inner, conjuncts, null, best.rows());
        if (each != null && cautiousCost(each, outer) < cost) {
          cheapest = each;
          cost = cautiousCost(each, outer);
        }
      }
    }
    if (kind == JoinKind.SEMI && right.rows() * JoinCosts.SEEK < parameterized.wholeCost(left)) {
      Piece led = drivenByRight(left, right, conditions, best.rows());
      if (led != null && cautiousCost(led, right) < cost) {
        cheapest = led;
      }
    }
    return cheapest;
  }

  private double cautiousCost(Piece join, Piece outer) {
    double ofOuter = costs.total(outer.plan());
    return ofOuter + (costs.total(join.plan()) - ofOuter) * GAIN_MIN;
  }

  private double conflicts(Piece piece) {
    return parameterized.wholeCost(piece) - costs.total(piece.plan());
  }

  /// Plans a semi join as an inner join driven by the distinct keys of its right side, so that they
  /// can probe an index of the left side. Returns null unless the conditions are equalities with
  /// columns.
  private @Nullable Piece drivenByRight(
      Piece left, Piece right, Conditions conditions, double rows) {
    if (!conditions.rest().isEmpty()
        || !Each.all(
            conditions.equalities(),
            it ->
                it.right() instanceof Expression.Column
                    && EqualValues.shareEquality(it.left().type(), it.right().type()))) {
      return null;
    }
    int[] positions = new int[right.positions().length];
    Arrays.fill(positions, Piece.ABSENT);
    List<Integer> keys = new ArrayList<>();
    for (int column :
        ExpressionTree.withColumns(
            new TreeSet<>(), Each.map(conditions.equalities(), Equality::right))) {
      positions[column] = keys.size();
      keys.add(right.position(column));
    }
    PhysicalPlan distinct =
        new PhysicalPlan.Aggregate(
            Each.map(keys, right.plan().columns()::get),
            right.plan(),
            keys,
            List.of(IntStream.range(0, keys.size()).boxed().toList()),
            List.of());
    Piece leading =
        new Piece(distinct, positions, Math.min(right.rows(), estimator.rows(distinct)));
    Piece joined =
        readForEachRow(
            JoinKind.INNER, leading, left, Conditions.of(conditions.all(), leading, left), false);
    return joined == null ? null : new Piece(joined.plan(), joined.positions(), rows);
  }

  /// Returns a join that keeps the order of the left rows and reads only as many as it needs, or
  /// null if there is none.
  ///
  /// @param leftRows the estimated number of left rows that it will read
  public @Nullable Piece streamed(
      JoinKind kind,
      Piece left,
      Piece right,
      List<Expression> conjuncts,
      boolean mayRepeat,
      double leftRows) {
    if (!settings.allows(Technique.LOOKUP_JOIN)) {
      return null;
    }
    Conditions conditions = Conditions.of(conjuncts, left, right);
    Piece untied = searchedInRight(kind, left, right, conditions, /* savesReading= */ false);
    if (untied != null) {
      return untied;
    }
    Piece read = readForEachRow(kind, left, right, conditions, mayRepeat);
    Piece held = heldInMemory(kind, left, right, conditions);
    if (read == null || held == null) {
      return read == null ? held : read;
    }
    double share = PlanCosts.CAUTION * leftRows / left.rows();
    return costs.of(held.plan()).until(share) < costs.of(read.plan()).until(share) ? held : read;
  }

  /// Whether an inner join needs an inverted index of `right`, or else tests all pairs of each key.
  boolean needsSearch(Piece left, Piece right, List<Expression> conjuncts) {
    Conditions conditions = Conditions.of(conjuncts, left, right);
    return searchedInRight(JoinKind.INNER, left, right, conditions, /* savesReading= */ false)
        != null;
  }

  /// A join with a right side that is read whole and is small enough never to spill; else null.
  private @Nullable Piece heldInMemory(
      JoinKind kind, Piece left, Piece right, Conditions conditions) {
    boolean hashes = !conditions.equalities().isEmpty();
    if (kind.keepsRight()
        || right.rows() > (hashes ? HELD_ROWS_MAX : 1)
        || costs.total(right.plan()) > HELD_COST_MAX
        || !settings.allows(Technique.HASH_JOIN)) {
      return null;
    }
    return build(
        kind, left, right, conditions.equalities(), conditions.rest(), /* ordered= */ true);
  }

  private @Nullable Piece readForEachRow(
      JoinKind kind, Piece left, Piece right, Conditions conditions, boolean mayRepeat) {
    Piece lookup = lookup(kind, left, right, conditions, mayRepeat, /* always= */ true);
    // Only a join that stops at the first partner can beat lookups.
    if (lookup != null
        && (kind.outputsBothSides()
            || costs.total(lookup.plan()) - costs.total(left.plan())
                < left.rows() * PlanCosts.READ)) {
      return lookup;
    }
    Piece each = forEachRow(kind, left, right, conditions.all(), null);
    return each != null && (lookup == null || costs.total(each.plan()) < costs.total(lookup.plan()))
        ? each
        : lookup;
  }

  @Nullable Piece forEachRow(
      JoinKind kind,
      Piece left,
      Piece right,
      List<Expression> conjuncts,
      @Nullable FirstRows first) {
    return settings.allows(Technique.LOOKUP_JOIN)
        ? parameterized.join(
            kind, left, right, conjuncts, first, rows(kind, left, right, conjuncts))
        : null;
  }

  double rows(JoinKind kind, Piece left, Piece right, List<Expression> conjuncts) {
    return rows(kind, left, right, Conditions.of(conjuncts, left, right));
  }

  private double rows(JoinKind kind, Piece left, Piece right, Conditions conditions) {
    Expression rest = ExpressionTree.and(pairs(left, right).map(conditions.rest()));
    double share =
        equalShare(left, right, conditions.equalities())
            * estimator.pairShare(left.plan(), right.plan(), rest);
    List<Expression> keys = Each.map(conditions.equalities(), it -> right.map(it.right()));
    double partners = estimator.partners(kind, right.plan(), keys, right.rows());
    return CardinalityEstimator.joinRows(kind, left.rows(), partners, share);
  }

  private double rows(
      JoinKind kind, Piece left, Piece right, List<Equality> equalities, List<Expression> rest) {
    return rows(kind, left, right, new Conditions(equalities, rest));
  }

  /// A join of the two pieces as they are, or by lookups in a plain read.
  private Piece direct(
      JoinKind kind, Piece left, Piece right, Conditions conditions, boolean mayRepeat) {
    Piece untied = searched(kind, left, right, conditions, /* savesReading= */ false);
    if (untied != null) {
      return untied;
    }
    Piece lookup =
        settings.allows(Technique.LOOKUP_JOIN)
            ? lookup(kind, left, right, conditions, mayRepeat, /* always= */ false)
            : null;
    if (lookup != null) {
      return lookup;
    }
    List<Equality> equalities = conditions.equalities();
    List<Expression> rest = conditions.rest();
    Piece searched = searched(kind, left, right, conditions, /* savesReading= */ true);
    if (searched != null) {
      return searched;
    }
    if (kind == JoinKind.INNER && right.rows() > left.rows()) {
      // The right side is the one of which rows are kept in memory.
      return inMemory(
          kind,
          /* left= */ right,
          /* right= */ left,
          Each.map(equalities, Equality::mirrored),
          rest);
    }
    return inMemory(kind, left, right, equalities, rest);
  }

  /// Returns a join through an inverted index, or null if there is none or it saves too little.
  ///
  /// @param savesReading whether the alternative reads the whole table and joins it in memory. If
  ///   not, the searches must cost less than testing the pairs that the equalities leave, which
  ///   every other join has to do
  private @Nullable Piece searched(
      JoinKind kind, Piece left, Piece right, Conditions conditions, boolean savesReading) {
    Piece found = searchedInRight(kind, left, right, conditions, savesReading);
    return found != null || kind != JoinKind.INNER
        ? found
        : searchedInRight(
            kind,
            /* left= */ right,
            /* right= */ left,
            new Conditions(
                Each.map(conditions.equalities(), Equality::mirrored), conditions.rest()),
            savesReading);
  }

  private @Nullable Piece searchedInRight(
      JoinKind kind, Piece left, Piece right, Conditions conditions, boolean savesReading) {
    if (!settings.allows(Technique.LOOKUP_JOIN) || !settings.allows(Technique.INDEX_SCAN)) {
      return null;
    }
    double saved = InvertedJoins.sparedTests(left, right, conditions, estimator);
    if (savesReading) {
      saved +=
          right.scanCost()
              + (conditions.equalities().isEmpty()
                  ? left.rows() * right.rows()
                  : JoinCosts.hash(left.rows(), right.rows(), 0));
    }
    return saved == 0
        ? null
        : InvertedJoins.of(kind, left, right, conditions.all(), saved, estimator);
  }

  /// Returns a merge, hash or nested loop join.
  private Piece inMemory(
      JoinKind kind, Piece left, Piece right, List<Equality> equalities, List<Expression> rest) {
    Piece merged =
        settings.allows(Technique.MERGE_JOIN) ? merged(kind, left, right, equalities, rest) : null;
    if (merged != null) {
      return merged;
    }
    if (!settings.allows(Technique.HASH_JOIN)) {
      return build(kind, left, right, List.of(), new Conditions(equalities, rest).all());
    }
    if (equalities.isEmpty() || right.rows() <= left.rows()) {
      return build(kind, left, right, equalities, rest);
    }
    if (!kind.outputsBothSides()) {
      return marked(kind, left, right, equalities, rest);
    }
    JoinKind mirrored =
        switch (kind) {
          case LEFT -> JoinKind.RIGHT;
          case RIGHT -> JoinKind.LEFT;
          default -> kind;
        };
    return build(
        mirrored,
        /* left= */ right,
        /* right= */ left,
        Each.map(equalities, Equality::mirrored),
        rest);
  }

  /// SEMI or ANTI with the left side in memory.
  private Piece marked(
      JoinKind kind, Piece left, Piece right, List<Equality> equalities, List<Expression> rest) {
    Piece pairs = shape(JoinKind.INNER, /* left= */ right, /* right= */ left);
    Expression condition = ExpressionTree.and(pairs.map(rest));
    PhysicalPlan join =
        new HashJoin(
            left.plan().columns(),
            right.plan(),
            left.plan(),
            kind == JoinKind.SEMI ? JoinKind.RIGHT_SEMI : JoinKind.RIGHT_ANTI,
            Each.map(equalities, equality -> right.map(equality.right())),
            Each.map(equalities, equality -> left.map(equality.left())),
            Each.map(equalities, Equality::nullEqual),
            condition,
            false);
    double rows = rows(kind, left, right, equalities, rest);
    return new Piece(join, left.positions(), rows);
  }

  /// Returns a merge join, or null if the inputs are not in key order or a hash join is cheaper.
  private @Nullable Piece merged(
      JoinKind kind, Piece left, Piece right, List<Equality> equalities, List<Expression> rest) {
    if (kind == JoinKind.RIGHT || kind == JoinKind.FULL) {
      return null;
    }
    List<Equality> keys = orderedKeys(left, right, equalities);
    if (keys.isEmpty()) {
      return null;
    }
    List<Expression> open = new ArrayList<>(rest);
    equalities.stream()
        .filter(equality -> !keys.contains(equality))
        .map(Equality::conjunct)
        .forEach(open::add);
    Piece shape = shape(kind, left, right);
    Piece pairs = pairs(left, right);
    PhysicalPlan join =
        new PhysicalPlan.MergeJoin(
            shape.plan().columns(),
            left.plan(),
            right.plan(),
            kind,
            Each.map(keys, key -> column(left, key.left())),
            Each.map(keys, key -> column(right, key.right())),
            ExpressionTree.and(pairs.map(open)));
    double rows = rows(kind, left, right, equalities, rest);
    // Equalities that are not merge keys are tested for each pair that the keys match.
    double rejected =
        left.rows()
            * right.rows()
            * (equalShare(left, right, keys) - equalShare(left, right, equalities));
    boolean isCheaper =
        JoinCosts.merge(left.rows(), right.rows()) + rejected * JoinCosts.OUTPUT
            <= JoinCosts.hash(left.rows(), right.rows(), rows);
    return isCheaper || !settings.allows(Technique.HASH_JOIN)
        ? new Piece(join, shape.positions(), rows)
        : null;
  }

  /// Returns a sequence of as many equalities as possible by which both sides are sorted.
  private static List<Equality> orderedKeys(Piece left, Piece right, List<Equality> equalities) {
    List<Equality> found = new ArrayList<>();
    List<SortKey> lefts = new ArrayList<>();
    List<SortKey> rights = new ArrayList<>();
    boolean more = true;
    while (more) {
      more = false;
      for (Equality equality : equalities) {
        int leftColumn = column(left, equality.left());
        int rightColumn = column(right, equality.right());
        if (found.contains(equality)
            || equality.nullEqual()
            || leftColumn == Piece.ABSENT
            || rightColumn == Piece.ABSENT) {
          continue;
        }
        lefts.add(new SortKey(leftColumn, false, false));
        rights.add(new SortKey(rightColumn, false, false));
        if (RowOrders.has(left.plan(), lefts) && RowOrders.has(right.plan(), rights)) {
          found.add(equality);
          more = true;
          break;
        }
        lefts.removeLast();
        rights.removeLast();
      }
    }
    return found;
  }

  private static int column(Piece piece, Expression key) {
    return key instanceof Expression.Column column ? piece.position(column.index()) : Piece.ABSENT;
  }

  private static Piece pairs(Piece left, Piece right) {
    return shape(JoinKind.INNER, left, right);
  }

  private Piece build(
      JoinKind kind, Piece left, Piece right, List<Equality> equalities, List<Expression> rest) {
    return build(kind, left, right, equalities, rest, /* ordered= */ false);
  }

  private Piece build(
      JoinKind kind,
      Piece left,
      Piece right,
      List<Equality> equalities,
      List<Expression> rest,
      boolean ordered) {
    Piece shape = shape(kind, left, right);
    Piece pairs = kind.outputsBothSides() ? shape : shape(JoinKind.INNER, left, right);
    Expression condition = ExpressionTree.and(pairs.map(rest));
    List<OutputColumn> columns = shape.plan().columns();
    PhysicalPlan join =
        equalities.isEmpty()
            ? new NestedLoopJoin(columns, left.plan(), right.plan(), kind, condition)
            : new HashJoin(
                columns,
                left.plan(),
                right.plan(),
                kind,
                Each.map(equalities, equality -> left.map(equality.left())),
                Each.map(equalities, equality -> right.map(equality.right())),
                Each.map(equalities, Equality::nullEqual),
                condition,
                ordered);
    double rows = rows(kind, left, right, equalities, rest);
    return new Piece(join, shape.positions(), rows);
  }

  private double equalShare(Piece left, Piece right, List<Equality> equalities) {
    return estimator.equalShare(
        new CardinalityEstimator.Keys(
            left.plan(), Each.map(equalities, it -> left.map(it.left())), left.rows()),
        new CardinalityEstimator.Keys(
            right.plan(), Each.map(equalities, it -> right.map(it.right())), right.rows()));
  }

  /// Returns the output columns and positions of a join. The plan in the result is a placeholder
  /// that carries only the columns.
  public static Piece shape(JoinKind kind, Piece left, Piece right) {
    int[] positions = Arrays.copyOf(left.positions(), left.positions().length);
    List<OutputColumn> columns = new ArrayList<>(left.plan().columns());
    if (kind.outputsBothSides()) {
      columns.addAll(right.plan().columns());
      for (int i = 0; i < positions.length; i++) {
        if (right.has(i)) {
          positions[i] = left.width() + right.position(i);
        }
      }
    }
    return new Piece(new PhysicalPlan.Values(columns, List.of()), positions, 0);
  }

  /// @param always whether to look up even if a join in memory is cheaper for all rows
  private @Nullable Piece lookup(
      JoinKind kind,
      Piece left,
      Piece right,
      Conditions conditions,
      boolean mayRepeat,
      boolean always) {
    List<Equality> equalities = conditions.equalities();
    LookupTarget target = right.lookup();
    if (target == null || kind == JoinKind.RIGHT || kind == JoinKind.FULL) {
      return null;
    }
    LookupPaths.Path path =
        paths.cheapest(
            target, ordinal -> LookupJoins.keyEquality(target, ordinal, equalities) != null);
    if (path == null) {
      return null;
    }
    double rows = rows(kind, left, right, conditions);
    if (!always && !isWorthwhile(left, right, rows, path)) {
      return null;
    }
    return LookupJoins.of(kind, left, target, path, conditions, mayRepeat, rows);
  }

  private boolean isWorthwhile(Piece left, Piece right, double rows, LookupPaths.Path path) {
    double lookups = JoinCosts.REQUEST + left.rows() * path.cost();
    return !settings.allows(Technique.HASH_JOIN)
        || lookups < paths.wholeCost(right, path) + JoinCosts.hash(left.rows(), right.rows(), rows);
  }
}
