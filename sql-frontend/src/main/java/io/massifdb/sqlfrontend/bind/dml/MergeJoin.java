package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.SharedScan;
import io.massifdb.sqlfrontend.bind.expression.Windows;
import io.massifdb.sqlfrontend.bind.query.FromBinder;
import io.massifdb.sqlfrontend.bind.query.Joins;
import io.massifdb.sqlfrontend.bind.query.Source;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.MergeMatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// The join of a MERGE's source and target. It keeps the source's unmatched rows, and those of the
/// target if a clause asks for them.
final class MergeJoin {
  private final Scope scope;
  private final Binding binding;
  private final DmlTarget.Row old;
  private final Namespace sourceNames;
  private final Namespace targetNames;
  private final Rows rows;

  /// A column that is NULL only where the join has no row of the target.
  private final Column inTarget;

  /// A column that is true only where the join has a row of the source. Null if it always has one.
  private final @Nullable Column inSource;

  private final List<Column> order = new ArrayList<>();

  MergeJoin(Statement.Merge merge, DmlTarget target, Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
    this.old =
        target.scan(
            Each.any(merge.clauses(), it -> it.action() instanceof Statement.MergeAction.Delete));
    Source visible = target.visible(old, Policy.Command.SELECT);
    Source source = new FromBinder(scope).bind(null, List.of(merge.source()));
    this.targetNames = visible.names();
    this.sourceNames = source.names();

    List<Column> key = Each.map(target.keyPlaces(), old.rows().columns()::get);
    Rows right = key.isEmpty() ? marked(visible.rows()) : visible.rows();
    this.inTarget = key.isEmpty() ? right.columns().getLast() : key.getFirst();

    Joins joins = new Joins(scope, Namespace.EMPTY);
    RexNode condition = joins.condition(merge.condition(), names(MergeMatch.BOTH));
    JoinRelType type = type(merge);
    Rows left = source.rows();
    if (type.generatesNullsOnLeft() && ExpressionSummary.of(condition).hasSubQuery()) {
      left = computedOnce(left);
    }
    if (!merge.returning().isEmpty()) {
      left = numbered(left);
      order.add(left.columns().getLast());
    }
    if (type.generatesNullsOnLeft()) {
      left = marked(left);
      order.addAll(key);
    }
    this.inSource = type.generatesNullsOnLeft() ? left.columns().getLast() : null;

    this.rows = joins.rows(left, right, condition, type);
  }

  private static JoinRelType type(Statement.Merge merge) {
    if (!Each.any(merge.clauses(), it -> it.match() == MergeMatch.TARGET_ONLY)) {
      return JoinRelType.LEFT;
    }
    return Each.any(merge.clauses(), it -> it.match() == MergeMatch.SOURCE_ONLY)
        ? JoinRelType.FULL
        : JoinRelType.RIGHT;
  }

  /// A join with a sub-query in its condition may read the source several times.
  private Rows computedOnce(Rows source) {
    return ExpressionSummary.of(source.node()).isVolatile()
        ? source.over(
            new SharedScan(new SharedScan.Query(binding.newId(), "source", source.node())))
        : source;
  }

  /// Appends a column that is true until an outer join pads it.
  private Rows marked(Rows side) {
    RexNode present = binding.rex().makeLiteral(true);
    Column marker = scope.column("present", present.getType());
    side.columns().forEach(it -> it.mark(marker));
    return side.extend(Map.of(marker, present));
  }

  private Rows numbered(Rows side) {
    Column number = scope.column("row_number", binding.types().type(SqlType.INT8, false));
    return side.extend(
        Map.of(
            number,
            new Windows(scope)
                .over(
                    SqlStdOperatorTable.ROW_NUMBER,
                    List.of(),
                    number.type(),
                    List.of(),
                    List.of())));
  }

  Rows rows() {
    return rows;
  }

  RowVersion.Found oldRow() {
    return new RowVersion.Found(old, inTarget);
  }

  /// The columns by which RETURNING orders its rows: those of the source come first, in its order.
  List<Column> order() {
    return order;
  }

  /// The tables that a clause of this kind can see.
  Namespace names(MergeMatch match) {
    return switch (match) {
      case BOTH -> sourceNames.plus(targetNames);
      case SOURCE_ONLY -> sourceNames;
      case TARGET_ONLY -> targetNames;
    };
  }

  /// Returns, for each row of the join, the number that `byKind` gives for its kind of match.
  RexNode choose(Function<MergeMatch, RexNode> byKind) {
    RexNode hasTarget = binding.test(SqlStdOperatorTable.IS_NOT_NULL, inTarget.read());
    RexNode both = byKind.apply(MergeMatch.BOTH);
    RexNode sourceOnly = byKind.apply(MergeMatch.SOURCE_ONLY);
    if (inSource == null) {
      return either(hasTarget, both, sourceOnly);
    }
    // The retest of a changed target row joins it with the NULLs that stood for the source, and so
    // may give a row that has neither side.
    return either(
        hasTarget,
        either(inSource.read(), both, byKind.apply(MergeMatch.TARGET_ONLY)),
        either(inSource.read(), sourceOnly, binding.integer(0, SqlType.INT4)));
  }

  private RexNode either(RexNode condition, RexNode number, RexNode otherwise) {
    return binding.call(
        SqlType.INT4, false, SqlStdOperatorTable.CASE, List.of(condition, number, otherwise));
  }
}
