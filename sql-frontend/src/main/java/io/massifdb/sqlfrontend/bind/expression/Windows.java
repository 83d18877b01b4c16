package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.FrameEnd;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.SortItem;
import io.massifdb.sqlfrontend.tree.WindowSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexWindowBound;
import org.apache.calcite.rex.RexWindowBounds;
import org.apache.calcite.rex.RexWindowExclusion;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/// Binds OVER and WINDOW clauses.
public final class Windows {
  private final Scope scope;
  private final Binding binding;
  private final Coercion coercion;

  public Windows(Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
    this.coercion = new Coercion(binding);
  }

  /// Defines the windows of the WINDOW clause. Only in a lenient pass may one build on a later one.
  public void define(List<WindowSpec> windows) {
    if (!binding.isLenient()) {
      windows.forEach(this::define);
      return;
    }
    List<WindowSpec> open = new ArrayList<>(windows);
    while (!open.isEmpty()) {
      Map<String, WindowSpec> defined = scope.level().namedWindows();
      WindowSpec next =
          open.stream()
              .filter(it -> it.base() == null || defined.containsKey(it.base()))
              .findFirst()
              .orElse(open.getFirst());
      open.remove(next);
      define(next);
    }
  }

  private void define(WindowSpec window) {
    String name = requireNonNull(window.name());
    WindowSpec complete = withBase(window);
    if (scope.level().namedWindows().put(name, complete) != null) {
      throw error(window, "window \"" + name + "\" is already defined");
    }
    // Report its errors even if the window is unused.
    var _ =
        over(
            SqlStdOperatorTable.ROW_NUMBER,
            List.of(),
            binding.types().type(SqlType.INT8, false),
            complete);
  }

  private WindowSpec withBase(WindowSpec window) {
    String name = window.base();
    if (name == null) {
      return window;
    }
    WindowSpec base = scope.level().namedWindows().get(name);
    if (base == null) {
      throw Errors.at(
          window.position(), SqlState.UNDEFINED_OBJECT, "window \"" + name + "\" does not exist");
    }
    if (window.bare()) {
      return base;
    }
    if (!window.partition().isEmpty()) {
      throw error(window, "cannot override PARTITION BY clause of window \"" + name + "\"");
    }
    if (!window.order().isEmpty() && !base.order().isEmpty()) {
      throw error(window, "cannot override ORDER BY clause of window \"" + name + "\"");
    }
    if (base.frame() != null) {
      throw error(window, "cannot copy window \"" + name + "\" because it has a frame clause");
    }
    List<SortItem> order = window.order().isEmpty() ? base.order() : window.order();
    return new WindowSpec(
        window.name(), null, false, base.partition(), order, window.frame(), window.position());
  }

  private static SqlException error(WindowSpec window, String message) {
    return Errors.at(window.position(), Errors.WINDOWING_ERROR, message);
  }

  RexNode over(
      SqlAggFunction function, List<RexNode> operands, RelDataType type, WindowSpec written) {
    WindowSpec window = withBase(written);
    ExpressionBinder keys = new ExpressionBinder(scope.in(Clause.WINDOW));
    List<RexNode> partition =
        keys.bind(window.partition()).stream().map(coercion::resolveUnknown).toList();
    List<RexFieldCollation> order = new ArrayList<>();
    for (SortItem item : window.order()) {
      Value key = new DatabaseOrder(scope.binding()).sortKey(keys.bind(item.key()));
      order.add(SortKeys.of(coercion.resolveUnknown(key), item));
    }
    WindowSpec.Frame frame = window.frame();
    if (frame == null) {
      return over(function, operands, type, partition, order);
    }
    return binding
        .rex()
        .makeOver(
            type,
            function,
            operands,
            partition,
            ImmutableList.copyOf(order),
            bound(frame.unit(), frame.lower(), true, order),
            bound(frame.unit(), frame.upper(), false, order),
            switch (frame.exclusion()) {
              case NO_OTHERS -> RexWindowExclusion.EXCLUDE_NO_OTHER;
              case CURRENT_ROW -> RexWindowExclusion.EXCLUDE_CURRENT_ROW;
              case GROUP -> RexWindowExclusion.EXCLUDE_GROUP;
              case TIES -> RexWindowExclusion.EXCLUDE_TIES;
            },
            /* rows= */ true,
            /* allowPartial= */ true,
            /* nullWhenCountZero= */ false,
            /* distinct= */ false,
            /* ignoreNulls= */ false);
  }

  /// Uses the default frame.
  public RexNode over(
      SqlAggFunction function,
      List<RexNode> operands,
      RelDataType type,
      List<RexNode> partition,
      List<RexFieldCollation> order) {
    return binding
        .rex()
        .makeOver(
            type,
            function,
            operands,
            partition,
            ImmutableList.copyOf(order),
            RexWindowBounds.UNBOUNDED_PRECEDING,
            RexWindowBounds.CURRENT_ROW,
            RexWindowExclusion.EXCLUDE_NO_OTHER,
            /* rows= */ false,
            /* allowPartial= */ true,
            /* nullWhenCountZero= */ false,
            /* distinct= */ false,
            /* ignoreNulls= */ false);
  }

  private RexWindowBound bound(
      WindowSpec.Unit unit, WindowSpec.Bound bound, boolean lower, List<RexFieldCollation> order) {
    FrameEnd end =
        switch (unit) {
          case ROWS -> FrameEnd.ROWS;
          case RANGE -> FrameEnd.RANGE;
          case GROUPS -> FrameEnd.GROUPS;
        };
    Expr written = bound.offset();
    RexNode offset =
        binding.call(
            SqlType.INT4, end, written == null ? List.of() : List.of(offset(unit, written, order)));
    return switch (bound.kind()) {
      case UNBOUNDED_PRECEDING -> RexWindowBounds.UNBOUNDED_PRECEDING;
      case UNBOUNDED_FOLLOWING -> RexWindowBounds.UNBOUNDED_FOLLOWING;
      case PRECEDING -> RexWindowBounds.preceding(offset);
      case FOLLOWING -> RexWindowBounds.following(offset);
      case CURRENT_ROW ->
          unit == WindowSpec.Unit.ROWS
              ? RexWindowBounds.CURRENT_ROW
              : lower ? RexWindowBounds.preceding(offset) : RexWindowBounds.following(offset);
    };
  }

  /// The offset must be the same for all rows. The planner checks its type against the sort key's.
  private RexNode offset(WindowSpec.Unit unit, Expr written, List<RexFieldCollation> order) {
    Value value = new ExpressionBinder(scope.in(Clause.FRAME)).bind(written);
    for (Column.Reference reference : ColumnRewriter.references(value.rex())) {
      if (reference.column().depth() == scope.level().depth()) {
        throw Errors.at(
            reference.position(),
            SqlState.INVALID_COLUMN_REFERENCE,
            "argument of " + unit + " must not contain variables");
      }
    }
    if (ExpressionSummary.of(value.rex()).hasSubQuery()) {
      throw Errors.at(
          value.position(),
          SqlState.FEATURE_NOT_SUPPORTED,
          "sub-queries in the argument of " + unit + " are not supported");
    }
    if (!value.isUnknown()) {
      return value.rex();
    }
    if (unit != WindowSpec.Unit.RANGE || order.size() != 1) {
      return coercion.implicit(value, SqlType.INT8);
    }
    SqlType ordered = TypeFactory.sqlType(order.getFirst().left.getType()).withoutModifiers();
    return coercion.implicit(value, ordered.kind().category() == 'N' ? ordered : SqlType.INTERVAL);
  }
}
