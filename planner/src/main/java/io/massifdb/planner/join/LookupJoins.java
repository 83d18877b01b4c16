package io.massifdb.planner.join;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.access.HashShards;
import io.massifdb.planner.access.LookupBuilder;
import io.massifdb.planner.index.IndexExpressions;
import io.massifdb.planner.index.TableRead;
import io.massifdb.planner.piece.LookupTarget;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.PhysicalPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Builds the join that looks up the partners of each row in an index of a plain read.
final class LookupJoins {
  private LookupJoins() {}

  /// Null when the path cannot serve this kind of join.
  ///
  /// @param mayRepeat as in [JoinBuilder#join]
  /// @param rows the estimate for the join
  static @Nullable Piece of(
      JoinKind kind,
      Piece left,
      LookupTarget target,
      LookupPaths.Path path,
      Conditions conditions,
      boolean mayRepeat,
      double rows) {
    List<Equality> equalities = conditions.equalities();
    List<Expression> keys = new ArrayList<>();
    List<Expression> open = new ArrayList<>(conditions.rest());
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
            ? entries(kind, left, target, path, keys, open)
            : rows(kind, left, target, path, keys, open, mayRepeat);
    if (found == null) {
      return null;
    }
    return new Piece(found.plan(), found.positions(), rows);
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

  /// Builds the lookup for a covering index.
  private static Piece entries(
      JoinKind kind,
      Piece left,
      LookupTarget target,
      LookupPaths.Path path,
      List<Expression> keys,
      List<Expression> open) {
    LookupBuilder lookup = new LookupBuilder(left.plan(), kind, path.index(), keys, target.read());
    return joined(kind, left, target, lookup, open, path.entries());
  }

  /// Builds a lookup in a secondary index followed by a fetch of the table's rows. Returns null if
  /// an outer row would be lost or duplicated when it has entries but their rows fail a condition.
  private static @Nullable Piece rows(
      JoinKind kind,
      Piece left,
      LookupTarget target,
      LookupPaths.Path path,
      List<Expression> keys,
      List<Expression> open,
      boolean mayRepeat) {
    TableRead read = target.read();
    TableLayout table = read.table();
    IndexLayout index = path.index();
    List<Expression> early = new ArrayList<>();
    List<Expression> late = new ArrayList<>();
    for (Expression conjunct : read.conjuncts()) {
      (IndexExpressions.covers(table, index, conjunct) ? early : late).add(conjunct);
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
            new TableRead(
                table, table.primary().keyOrdinals(), early, read.locking(), read.generated()));
    LookupBuilder rows =
        new LookupBuilder(
            entries.build(null, path.entries()),
            kind,
            table.primary(),
            entries.rowKeys(),
            new TableRead(table, read.output(), late, read.locking(), read.generated()));
    return joined(kind, left, target, rows, open, 1);
  }

  private static Piece joined(
      JoinKind kind,
      Piece left,
      LookupTarget target,
      LookupBuilder lookup,
      List<Expression> conditions,
      double partners) {
    int[] positions = Arrays.copyOf(left.positions(), left.positions().length);
    target.ordinals().forEach((column, ordinal) -> positions[column] = lookup.place(ordinal));
    Piece pairs = new Piece(left.plan(), positions, 0);
    PhysicalPlan plan = lookup.build(ExpressionTree.and(pairs.map(conditions)), partners);
    return new Piece(plan, kind.outputsBothSides() ? positions : left.positions(), 0);
  }

  static @Nullable Equality keyEquality(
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
