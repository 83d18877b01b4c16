package io.massifdb.planner.join;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.Expression;
import io.massifdb.expression.Expression.And;
import io.massifdb.expression.Expression.BooleanTest;
import io.massifdb.expression.Expression.Call;
import io.massifdb.expression.Expression.IsDistinct;
import io.massifdb.expression.Expression.IsNull;
import io.massifdb.expression.Expression.Not;
import io.massifdb.expression.Expression.Or;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.PlannerSettings;
import io.massifdb.planner.Technique;
import io.massifdb.planner.access.AccessPaths;
import io.massifdb.planner.access.HashShards;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.partition.PartitionLookups;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.NestedLoopJoin;
import io.massifdb.planner.plan.SortKey;
import io.massifdb.planner.translate.Piece;
import io.massifdb.planner.translate.RowOrders;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Chooses the algorithm of one join of two pieces that count their columns alike.
final class JoinBuilder {
  private final CardinalityEstimator estimator;
  private final PlannerSettings settings;
  private final LookupPaths paths;
  private final PartitionLookups partitions;

  JoinBuilder(
      CardinalityEstimator estimator, PlannerSettings settings, PartitionLookups partitions) {
    this.partitions = partitions;
    this.settings = settings;
    this.estimator = estimator;
    this.paths = new LookupPaths(estimator, settings.allows(Technique.INDEX_SCAN));
  }

  /// An equality between the two sides.
  ///
  /// @param conjunct the condition that says it
  private record Equality(
      Expression left, Expression right, boolean nullEqual, Expression conjunct) {}

  /// Null when joins may not look up.
  @Nullable LookupPaths lookupPaths() {
    return settings.allows(Technique.LOOKUP_JOIN) ? paths : null;
  }

  Piece join(JoinKind kind, Piece left, Piece right, List<Expression> conjuncts) {
    return join(kind, left, right, conjuncts, false);
  }

  /// @param mayRepeat of a left join: outer rows may also come without a partner when they have one
  Piece join(
      JoinKind kind, Piece left, Piece right, List<Expression> conjuncts, boolean mayRepeat) {
    List<Equality> equalities = new ArrayList<>();
    List<Expression> rest = new ArrayList<>();
    for (Expression conjunct : conjuncts) {
      Equality equality = equality(conjunct, left, right);
      if (equality == null) {
        rest.add(conjunct);
      } else {
        equalities.add(equality);
      }
    }
    Piece lookup =
        settings.allows(Technique.LOOKUP_JOIN)
            ? lookup(kind, left, right, equalities, rest, mayRepeat)
            : null;
    if (lookup == null && settings.allows(Technique.LOOKUP_JOIN)) {
      lookup = intoPartitions(kind, left, right, equalities, rest);
      if (lookup == null && kind == JoinKind.INNER) {
        lookup =
            intoPartitions(
                kind,
                /* left= */ right,
                /* right= */ left,
                Each.map(equalities, JoinBuilder::mirror),
                rest);
      }
    }
    if (lookup != null) {
      return lookup;
    }
    Piece searched = searched(kind, left, right, conjuncts, !equalities.isEmpty());
    if (searched != null) {
      return searched;
    }
    if (kind == JoinKind.INNER && right.rows() > left.rows()) {
      // The right side is the one of which rows are kept in memory.
      return inMemory(
          kind,
          /* left= */ right,
          /* right= */ left,
          Each.map(equalities, JoinBuilder::mirror),
          rest);
    }
    return inMemory(kind, left, right, equalities, rest);
  }

  /// Through an inverted index; null when there is none, or a join in memory is cheaper.
  private @Nullable Piece searched(
      JoinKind kind, Piece left, Piece right, List<Expression> conjuncts, boolean hashable) {
    if (!settings.allows(Technique.LOOKUP_JOIN) || !settings.allows(Technique.INDEX_SCAN)) {
      return null;
    }
    double pairs =
        hashable ? JoinCosts.hash(left.rows(), right.rows(), 0) : left.rows() * right.rows();
    Piece found =
        InvertedJoins.of(kind, left, right, conjuncts, JoinCosts.scan(right) + pairs, estimator);
    return found != null || kind != JoinKind.INNER
        ? found
        : InvertedJoins.of(
            kind,
            /* left= */ right,
            /* right= */ left,
            conjuncts,
            JoinCosts.scan(left) + pairs,
            estimator);
  }

  /// Without lookups.
  private Piece inMemory(
      JoinKind kind, Piece left, Piece right, List<Equality> equalities, List<Expression> rest) {
    Piece merged =
        settings.allows(Technique.MERGE_JOIN) ? merged(kind, left, right, equalities, rest) : null;
    if (merged != null) {
      return merged;
    }
    if (!settings.allows(Technique.HASH_JOIN)) {
      List<Expression> all = new ArrayList<>(rest);
      equalities.stream().map(Equality::conjunct).forEach(all::add);
      return build(kind, left, right, List.of(), all);
    }
    if (equalities.isEmpty() || right.rows() <= left.rows()) {
      return build(kind, left, right, equalities, rest);
    }
    if (!kind.showsRight()) {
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
        Each.map(equalities, JoinBuilder::mirror),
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
    double share =
        equalShare(left, right, equalities)
            * estimator.pairShare(/* left= */ right, /* right= */ left, condition);
    double rows = CardinalityEstimator.joinRows(kind, left.rows(), right.rows(), share);
    return new Piece(join, left.positions(), rows);
  }

  /// Null when the inputs do not come in the order of the keys, or a join by hash is cheaper.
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
    double share =
        equalShare(left, right, equalities)
            * estimator.pairShare(left, right, ExpressionTree.and(pairs.map(rest)));
    double rows = CardinalityEstimator.joinRows(kind, left.rows(), right.rows(), share);
    // Equalities that are no keys are tested for each pair that the keys put together.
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

  /// Equalities in an order in which both sides are sorted, as many as there are.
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

  private static Equality mirror(Equality equality) {
    return new Equality(
        /* left= */ equality.right(),
        /* right= */ equality.left(),
        equality.nullEqual(),
        equality.conjunct());
  }

  private static Piece pairs(Piece left, Piece right) {
    return shape(JoinKind.INNER, left, right);
  }

  private Piece build(
      JoinKind kind, Piece left, Piece right, List<Equality> equalities, List<Expression> rest) {
    Piece shape = shape(kind, left, right);
    Piece pairs = kind.showsRight() ? shape : shape(JoinKind.INNER, left, right);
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
                false);
    double share =
        equalShare(left, right, equalities) * estimator.pairShare(left, right, condition);
    double rows = CardinalityEstimator.joinRows(kind, left.rows(), right.rows(), share);
    return new Piece(join, shape.positions(), rows);
  }

  private double equalShare(Piece left, Piece right, List<Equality> equalities) {
    List<Double> shares = new ArrayList<>();
    for (Equality equality : equalities) {
      shares.add(
          CardinalityEstimator.equalShare(
              estimator.distinct(left.plan(), left.map(equality.left()), left.rows()),
              estimator.distinct(right.plan(), right.map(equality.right()), right.rows())));
    }
    return CardinalityEstimator.together(shares);
  }

  /// Output columns and positions of a join; the plan in it only bears the columns.
  private static Piece shape(JoinKind kind, Piece left, Piece right) {
    int[] positions = Arrays.copyOf(left.positions(), left.positions().length);
    List<OutputColumn> columns = new ArrayList<>(left.plan().columns());
    if (kind.showsRight()) {
      columns.addAll(right.plan().columns());
      for (int i = 0; i < positions.length; i++) {
        if (right.has(i)) {
          positions[i] = left.width() + right.position(i);
        }
      }
    }
    return new Piece(new PhysicalPlan.Values(columns, List.of()), positions, 0);
  }

  // ---- equalities

  private static @Nullable Equality equality(Expression conjunct, Piece left, Piece right) {
    if (conjunct instanceof Call call
        && call.function().name().equals("=")
        && call.arguments().size() == 2) {
      return equality(conjunct, call.arguments(), false, left, right);
    }
    if (conjunct instanceof Not not && not.operand() instanceof IsDistinct distinct) {
      return equality(conjunct, List.of(distinct.left(), distinct.right()), true, left, right);
    }
    Call nullSafe = conjunct instanceof Or or ? nullSafe(or) : null;
    if (nullSafe != null) {
      return equality(conjunct, nullSafe.arguments(), true, left, right);
    }
    return null;
  }

  /// The equality in `(a IS NULL AND b IS NULL) OR (a = b) IS TRUE`, into which Calcite expands `a
  /// IS NOT DISTINCT FROM b`.
  private static @Nullable Call nullSafe(Or or) {
    if (or.operands().size() != 2
        || !(or.operands().get(0) instanceof And and)
        || and.operands().size() != 2
        || !(and.operands().get(0) instanceof IsNull first)
        || !(and.operands().get(1) instanceof IsNull second)) {
      return null;
    }
    Expression equality = or.operands().get(1);
    if (equality instanceof BooleanTest test && Boolean.TRUE.equals(test.value())) {
      equality = test.operand();
    }
    boolean same =
        equality instanceof Call call
            && call.function().name().equals("=")
            && call.arguments().equals(List.of(first.operand(), second.operand()));
    return same ? (Call) equality : null;
  }

  private static @Nullable Equality equality(
      Expression conjunct, List<Expression> sides, boolean nullEqual, Piece left, Piece right) {
    Expression first = sides.get(0);
    Expression second = sides.get(1);
    if (!isHashable(first.type(), second.type())
        || ExpressionTree.isVolatile(first)
        || ExpressionTree.isVolatile(second)) {
      return null;
    }
    if (isOf(first, left) && isOf(second, right)) {
      return new Equality(first, second, nullEqual, conjunct);
    }
    if (isOf(first, right) && isOf(second, left)) {
      return new Equality(second, first, nullEqual, conjunct);
    }
    return null;
  }

  /// Equal values have the same key form.
  private static boolean isHashable(SqlType left, SqlType right) {
    return (left.sameKind(right) && !left.kind().isUnordered())
        || (left.kind().isInteger() && right.kind().isInteger())
        || (isText(left) && isText(right) && Objects.equals(left.collation(), right.collation()));
  }

  private static boolean isText(SqlType type) {
    return switch (type.kind()) {
      case TEXT, VARCHAR, NAME -> true;
      default -> false;
    };
  }

  static boolean isOf(Expression expression, Piece piece) {
    var columns = ExpressionTree.columns(expression);
    return !columns.isEmpty() && Each.all(columns, piece::has);
  }

  // ---- lookups

  private @Nullable Piece lookup(
      JoinKind kind,
      Piece left,
      Piece right,
      List<Equality> equalities,
      List<Expression> rest,
      boolean mayRepeat) {
    LookupTarget target = right.lookup();
    if (target == null || kind == JoinKind.RIGHT || kind == JoinKind.FULL) {
      return null;
    }
    LookupPaths.Path path =
        paths.cheapest(target, ordinal -> keyEquality(target, ordinal, equalities) != null);
    if (path == null) {
      return null;
    }
    double share =
        equalShare(left, right, equalities)
            * estimator.pairShare(left, right, ExpressionTree.and(pairs(left, right).map(rest)));
    double rows = CardinalityEstimator.joinRows(kind, left.rows(), right.rows(), share);
    if (!isWorthwhile(left, right, rows, path)) {
      return null;
    }
    List<Expression> keys = new ArrayList<>();
    List<Expression> open = new ArrayList<>(rest);
    List<Equality> used = new ArrayList<>();
    HashShards shards = HashShards.of(path.index(), target.read().generated());
    for (int ordinal : path.index().keyOrdinals().subList(0, path.keys())) {
      if (shards != null && shards.column() == ordinal) {
        keys.add(shard(shards, left, target, equalities));
        continue;
      }
      Equality found = keyEquality(target, ordinal, equalities);
      if (found == null) {
        keys.add(Objects.requireNonNull(LookupPaths.fixed(target, ordinal), "a key has no value"));
        continue;
      }
      used.add(found);
      keys.add(left.map(found.left()));
    }
    for (Equality equality : equalities) {
      if (!used.contains(equality)) {
        open.add(equality.conjunct());
      }
    }
    Piece found =
        path.covering()
            ? entries(kind, left, target, path.index(), keys, open)
            : rows(kind, left, target, path.index(), keys, open, mayRepeat);
    if (found == null) {
      return null;
    }
    return new Piece(found.plan(), found.positions(), rows);
  }

  private @Nullable Piece intoPartitions(
      JoinKind kind, Piece left, Piece right, List<Equality> equalities, List<Expression> rest) {
    if (!(right.plan() instanceof PhysicalPlan.Append)) {
      return null;
    }
    Piece shape = shape(kind, left, right);
    Expression condition = ExpressionTree.and(pairs(left, right).map(rest));
    PhysicalPlan join =
        partitions.join(
            shape.plan().columns(),
            kind,
            left,
            right,
            Each.map(equalities, Equality::conjunct),
            condition);
    double share =
        equalShare(left, right, equalities) * estimator.pairShare(left, right, condition);
    return join == null
        ? null
        : new Piece(
            join,
            shape.positions(),
            CardinalityEstimator.joinRows(kind, left.rows(), right.rows(), share));
  }

  private static Expression shard(
      HashShards shards, Piece left, LookupTarget target, List<Equality> equalities) {
    Expression shard =
        shards.of(ordinal -> {
          Equality found = keyEquality(target, ordinal, equalities);
          return found == null ? null : left.map(found.left());
        });
    if (shard == null) {
      throw new AssertionError("no value for the shard of " + target.read().table().name());
    }
    return shard;
  }

  private boolean isWorthwhile(Piece left, Piece right, double rows, LookupPaths.Path path) {
    double lookups = JoinCosts.REQUEST + left.rows() * path.cost();
    return !settings.allows(Technique.HASH_JOIN)
        || lookups < JoinCosts.scan(right) + JoinCosts.hash(left.rows(), right.rows(), rows);
  }

  /// All that is wanted is in the entries of the index.
  private static Piece entries(
      JoinKind kind,
      Piece left,
      LookupTarget target,
      IndexLayout index,
      List<Expression> keys,
      List<Expression> open) {
    LookupBuilder lookup = new LookupBuilder(left.plan(), kind, index, keys, target.read());
    return joined(kind, left, target, lookup, open);
  }

  /// From the entries of a secondary index to the rows of the table. An outer row whose entries are
  /// there while their rows fail a condition would be lost or come twice: then null.
  private static @Nullable Piece rows(
      JoinKind kind,
      Piece left,
      LookupTarget target,
      IndexLayout index,
      List<Expression> keys,
      List<Expression> open,
      boolean mayRepeat) {
    AccessPaths.Read read = target.read();
    TableLayout table = read.table();
    List<Expression> early = new ArrayList<>();
    List<Expression> late = new ArrayList<>();
    for (Expression conjunct : read.conjuncts()) {
      (AccessPaths.covers(table, index, conjunct) ? early : late).add(conjunct);
    }
    boolean possible =
        kind == JoinKind.INNER
            || (kind == JoinKind.LEFT && (mayRepeat || (late.isEmpty() && open.isEmpty())));
    if (!possible) {
      return null;
    }
    LookupBuilder entries =
        new LookupBuilder(
            left.plan(),
            kind,
            index,
            keys,
            new AccessPaths.Read(
                table, table.primary().keyOrdinals(), early, Locking.NONE, read.generated()));
    LookupBuilder rows =
        new LookupBuilder(
            entries.build(null),
            kind,
            table.primary(),
            entries.rowKeys(),
            new AccessPaths.Read(table, read.output(), late, Locking.NONE, read.generated()));
    return joined(kind, left, target, rows, open);
  }

  private static Piece joined(
      JoinKind kind,
      Piece left,
      LookupTarget target,
      LookupBuilder lookup,
      List<Expression> conditions) {
    int[] positions = Arrays.copyOf(left.positions(), left.positions().length);
    target.ordinals().forEach((column, ordinal) -> positions[column] = lookup.place(ordinal));
    Piece pairs = new Piece(left.plan(), positions, 0);
    PhysicalPlan plan = lookup.build(ExpressionTree.and(pairs.map(conditions)));
    return new Piece(plan, kind.showsRight() ? positions : left.positions(), 0);
  }

  /// The equality that gives this key column.
  private static @Nullable Equality keyEquality(
      LookupTarget target, int ordinal, List<Equality> equalities) {
    for (Equality equality : equalities) {
      if (!equality.nullEqual()
          && LookupPaths.isKey(equality.right(), equality.left().type(), target, ordinal)) {
        return equality;
      }
    }
    return null;
  }
}
