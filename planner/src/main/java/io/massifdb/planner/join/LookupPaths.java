package io.massifdb.planner.join;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Cast;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.access.AccessPaths;
import io.massifdb.planner.access.FixedKey;
import io.massifdb.planner.access.HashShards;
import io.massifdb.planner.access.KeyFacts;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.index.IndexExpressions;
import io.massifdb.planner.index.TableRead;
import io.massifdb.planner.piece.LookupTarget;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Finds the index by which a join looks up its partners in a table.
public final class LookupPaths {
  /// An index through which a row's matches can be looked up.
  ///
  /// @param keys how many of the first key columns have a value
  /// @param covering whether the entries hold all needed columns; otherwise the table's row is
  ///   fetched for each
  /// @param entries the entries that one row finds
  record Path(IndexLayout index, int keys, boolean covering, double entries) {
    /// Returns the cost of looking up the matches of one row.
    double cost() {
      return JoinCosts.SEEK + entries * (covering ? 1 : 1 + JoinCosts.SEEK);
    }
  }

  private final CardinalityEstimator estimator;
  private final boolean secondaries;

  LookupPaths(CardinalityEstimator estimator, boolean secondaries) {
    this.estimator = estimator;
    this.secondaries = secondaries;
  }

  /// The cheapest way, null when there is none.
  ///
  /// @param given whether the join gives a value for the column of the table with this ordinal
  @Nullable Path cheapest(LookupTarget target, IntPredicate given) {
    TableRead read = target.read();
    List<@Nullable Path> found = new ArrayList<>();
    found.add(path(target, read.table().primary(), given));
    for (IndexLayout index : read.table().secondaries()) {
      if (secondaries
          && index.isOrdered()
          && index.state().isPublic()
          && AccessPaths.applies(read, index)) {
        found.add(path(target, index, given));
      }
    }
    List<Path> paths = found.stream().filter(Objects::nonNull).toList();
    return paths.isEmpty()
        ? null
        : Collections.min(
            FixedKey.preferred(paths, it -> FixedKey.of(read, it.index(), it.keys()), estimator),
            Comparator.comparingDouble(Path::cost));
  }

  /// Returns the cost of reading a piece whole instead of looking its rows up. If it is read by a
  /// prefix that gives way to the lookups' key ([FixedKey]), that counts like a scan of the table.
  ///
  /// @param lookups null if there is no way to look its rows up
  double wholeCost(Piece piece, @Nullable Path lookups) {
    LookupTarget target = piece.lookup();
    PhysicalPlan first = piece.plan();
    while (!first.children().isEmpty()) {
      first = first.children().getFirst();
    }
    boolean givesWay =
        target != null
            && lookups != null
            && first instanceof PhysicalPlan.IndexScan scan
            && scan.index().tableId() == lookups.index().tableId()
            && FixedKey.of(target.read(), scan.index(), scan.spans())
                .givesWayTo(FixedKey.of(target.read(), lookups.index(), lookups.keys()), estimator);
    return piece.scanCost() + (givesWay ? JoinCosts.CONFLICT_COST : 0);
  }

  /// Whether `side` is this column of the table, and a value of type `value` has the column's key
  /// encoding.
  static boolean isKey(Expression side, SqlType value, LookupTarget target, int ordinal) {
    return bare(side) instanceof Column column
        && Objects.equals(target.ordinals().get(column.index()), ordinal)
        && KeyFacts.isFormOf(value, column.type());
  }

  /// Strips a cast between text types that preserves equality. A length would cut the text.
  public static Expression bare(Expression side) {
    return side instanceof Cast cast
            && EqualValues.isPlainText(cast.type())
            && cast.type().precision() < 0
            && EqualValues.shareEquality(cast.type(), cast.operand().type())
        ? cast.operand()
        : side;
  }

  /// The value that the table's own conditions demand of a column, as `tenant = $1` does; null when
  /// there is none. It can stand in a key beside the values that the join gives.
  static @Nullable Expression fixed(LookupTarget target, int ordinal) {
    for (Expression conjunct : target.read().conjuncts()) {
      if (conjunct instanceof Expression.Call call
          && call.function().name().equals("=")
          && call.arguments().size() == 2) {
        for (int side = 0; side < 2; side++) {
          Expression value = call.arguments().get(1 - side);
          if (bare(call.arguments().get(side)) instanceof Column column
              && column.index() == ordinal
              && isFixedValue(value, column.type())) {
            return value;
          }
        }
      }
    }
    return null;
  }

  /// Whether a value is the same throughout a run of the join, and can stand in a key.
  static boolean isFixedValue(Expression value, SqlType key) {
    return (value instanceof Expression.Constant
            || value instanceof Expression.Parameter
            || value instanceof Expression.Correlation)
        && KeyFacts.isFormOf(value.type(), key);
  }

  private @Nullable Path path(LookupTarget target, IndexLayout index, IntPredicate given) {
    int keys = 0;
    HashShards shards = HashShards.of(index, target.read().generated());
    boolean joined = false;
    for (int i = 0; i < index.keyOrdinals().size(); i++) {
      int ordinal = index.keyOrdinals().get(i);
      boolean shard = i == 0 && shards != null;
      if ((i == 0 && shards != null && shards.isGiven(given)) || given.test(ordinal)) {
        joined = true;
      } else if (shard || fixed(target, ordinal) == null) {
        break;
      }
      keys++;
    }
    if (!joined) {
      return null;
    }
    double entries = estimator.entriesPerKey(index, keys);
    boolean covering = index.primary() || isCovering(target, index);
    return new Path(index, keys, covering, entries);
  }

  private static boolean isCovering(LookupTarget target, IndexLayout index) {
    TableRead read = target.read();
    return Each.all(
            target.ordinals().values(),
            ordinal -> IndexExpressions.covers(read.table(), index, ordinal))
        && Each.all(
            read.conjuncts(), conjunct -> IndexExpressions.covers(read.table(), index, conjunct));
  }
}
