package io.massifdb.execution.write.fastpath;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.operator.scan.EntryDecoder;
import io.massifdb.execution.operator.scan.ProgramBinder;
import io.massifdb.execution.operator.scan.SpanEncoder;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.program.WriteProgram;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RowStamps;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OlderNodes;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Compute;
import io.massifdb.planner.plan.PhysicalPlan.Delete;
import io.massifdb.planner.plan.PhysicalPlan.PointGet;
import io.massifdb.planner.plan.PhysicalPlan.Update;
import io.massifdb.planner.plan.RowCheck;
import io.massifdb.planner.plan.SpanTemplate;
import io.massifdb.planner.plan.WriteDuties;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An UPDATE or DELETE by full primary key, compiled to a write program that runs at the row's
/// range.
///
/// This is possible if only the row's primary entry changes (no index, foreign key or generated
/// column is affected), and the expressions need neither session nor catalog once parameters are
/// bound. Other statements run through the operators, with a locking read before the write.
///
/// @param returningTypes the types of RETURNING's columns; null without the clause
public record PointWrite(
    IndexLayout primary,
    SpanTemplate spans,
    List<Source> columns,
    @Nullable Expression filter,
    @Nullable List<Expression> row,
    List<Integer> notNull,
    List<Expression> checks,
    @Nullable List<Expression> returning,
    @Nullable List<SqlType> returningTypes) {

  /// Returns null if the plan does not qualify.
  public static @Nullable PointWrite of(PhysicalPlan plan) {
    // Record patterns make this fail to compile when a node gains a component that must be
    // considered here.
    return switch (plan) {
      case Update(
              var _,
              PhysicalPlan input,
              TableLayout table,
              List<Expression> row,
              List<RowCheck> checks,
              var generated,
              var references,
              var referenced,
              List<Expression> returning,
              WriteDuties duties) ->
          generated.isEmpty() && references.isEmpty() && referenced.isEmpty() && duties.isEmpty()
              ? update(input, table, row, checks, returning)
              : null;
      case Delete(
              var _,
              PhysicalPlan input,
              TableLayout table,
              var referenced,
              List<Expression> returning,
              WriteDuties duties) ->
          referenced.isEmpty() && duties.isEmpty() ? delete(input, table, returning) : null;
      default -> null;
    };
  }

  private static @Nullable PointWrite update(
      PhysicalPlan input,
      TableLayout table,
      List<Expression> row,
      List<RowCheck> checks,
      @Nullable List<Expression> returning) {
    OldRow old = OldRow.of(input, table);
    if (old == null
        || !table.expressions().isEmpty()
        || !touchesOnlyPrimary(table, row)
        || Each.any(checks, it -> it.query() != null)) {
      return null;
    }
    int width = table.columns().size();
    if (returning != null
        && returning.stream()
            .flatMap(expression -> ExpressionTree.columns(expression).stream())
            .anyMatch(column -> column >= width)) {
      return null;
    }
    List<Integer> notNull = new ArrayList<>();
    for (int i = 0; i < width; i++) {
      TableColumn column = table.columns().get(i);
      if (column.rejectsNull() && column.state().isWritten()) {
        notNull.add(i);
      }
    }
    return pushable(
        new PointWrite(
            table.primary(),
            old.get().spans(),
            old.get().sources(),
            old.filter(),
            row.stream().map(it -> ExpressionTree.substitute(it, old.columns())).toList(),
            notNull,
            checks.stream().map(RowCheck::condition).toList(),
            returning,
            types(returning)));
  }

  private static @Nullable PointWrite delete(
      PhysicalPlan input, TableLayout table, @Nullable List<Expression> returning) {
    OldRow old = OldRow.of(input, table);
    if (old == null || !table.secondaries().isEmpty()) {
      return null;
    }
    List<Expression> returned =
        returning == null
            ? null
            : returning.stream().map(it -> ExpressionTree.substitute(it, old.columns())).toList();
    return pushable(
        new PointWrite(
            table.primary(),
            old.get().spans(),
            old.get().sources(),
            old.filter(),
            null,
            List.of(),
            List.of(),
            returned,
            types(returning)));
  }

  private static @Nullable List<SqlType> types(@Nullable List<Expression> expressions) {
    return expressions == null ? null : expressions.stream().map(Expression::type).toList();
  }

  private static @Nullable PointWrite pushable(PointWrite write) {
    return write
            .expressions()
            .allMatch(it -> ExpressionTree.isPushable(it) && OlderNodes.isAlwaysSendable(it))
        ? write
        : null;
  }

  private Stream<Expression> expressions() {
    Stream<Expression> filters = filter == null ? Stream.empty() : Stream.of(filter);
    Stream<Expression> rows = row == null ? Stream.empty() : row.stream();
    Stream<Expression> returned = returning == null ? Stream.empty() : returning.stream();
    return Stream.of(filters, rows, checks.stream(), returned).flatMap(it -> it);
  }

  private static boolean touchesOnlyPrimary(TableLayout table, List<Expression> row) {
    for (int i = 0; i < row.size(); i++) {
      boolean kept = row.get(i) instanceof Column column && column.index() == i;
      int id = table.columns().get(i).id();
      if (!kept
          && (table.primary().keyOrdinals().contains(i)
              || table.secondaries().stream()
                  .anyMatch(index -> index.covers(id) || index.hasKeyFrom(table.ordinal(id))))) {
        return false;
      }
    }
    return true;
  }

  /// The rows that a statement changes, as expressions over what a [PointGet] fetches.
  private record OldRow(PointGet get, @Nullable Expression filter, List<Expression> columns) {
    static @Nullable OldRow of(PhysicalPlan input, TableLayout table) {
      OldRow row = of(input);
      if (row == null
          || row.get.index().indexId() != table.primary().indexId()
          || row.get.index().tableId() != table.tableId()
          // A statement that names xmin or ctid may return the transaction's stamp, which a program
          // lacks.
          || row.get.index().covers(RowStamps.COLUMN_ID)
          || row.columns.size() < table.columns().size()) {
        return null;
      }
      for (int i = 0; i < table.columns().size(); i++) {
        if (!table.columns().get(i).state().isWritten() || table.columns().get(i).virtual()) {
          continue; // The stored row has no relevant value for this column.
        }
        Source source = table.primary().source(table.columns().get(i).id());
        if (!(row.columns.get(i) instanceof Column column)
            || !row.get.sources().get(column.index()).equals(source)) {
          return null;
        }
      }
      return row;
    }

    private static @Nullable OldRow of(PhysicalPlan input) {
      return switch (input) {
        case PointGet get -> {
          List<SqlType> types = new EntryDecoder(get.index(), get.sources()).types();
          List<Expression> columns = new ArrayList<>();
          for (int i = 0; i < types.size(); i++) {
            columns.add(new Column(i, types.get(i)));
          }
          yield new OldRow(
              get, get.filter(), get.projections().isEmpty() ? columns : get.projections());
        }
        case Compute compute -> {
          OldRow beneath = of(compute.input());
          yield beneath == null ? null : beneath.computed(compute);
        }
        default -> null;
      };
    }

    private OldRow computed(Compute compute) {
      List<Expression> conditions = new ArrayList<>(ExpressionTree.conjuncts(filter));
      if (compute.filter() != null) {
        conditions.add(ExpressionTree.substitute(compute.filter(), columns));
      }
      List<Expression> projections = compute.projections();
      return new OldRow(
          get,
          ExpressionTree.and(conditions),
          projections == null
              ? columns
              : projections.stream().map(it -> ExpressionTree.substitute(it, columns)).toList());
    }
  }

  public record Bound(Key key, byte[] program) {}

  /// Returns null if the parameters do not identify exactly one row, or an expression cannot run at
  /// the range after all.
  public @Nullable Bound bind(EvaluationContext context) {
    List<Key> keys;
    try {
      keys = new SpanEncoder(primary, context).keys(spans);
    } catch (SqlException _) {
      return null; // The operators will raise it again at the proper time.
    }
    if (keys.size() != 1) {
      return null;
    }
    ProgramBinder binder = new ProgramBinder(context);
    WriteProgram program =
        new WriteProgram(
            primary.keyColumns(),
            primary.valueLayout(),
            columns,
            filter == null ? null : binder.bind(filter),
            bind(binder, row),
            primary.valueOrdinals(),
            notNull,
            Each.map(checks, binder::bind),
            bind(binder, returning));
    return isBound(program) ? new Bound(keys.getFirst(), program.encode()) : null;
  }

  /// Counts one execution in the statistics.
  public void count(TableUsage usage, long rows) {
    usage.read(primary.tableId(), primary.indexId(), 1, rows);
    usage.written(
        primary.tableId(), row == null ? TableUsage.Change.DELETE : TableUsage.Change.UPDATE, rows);
  }

  private static @Nullable List<Expression> bind(
      ProgramBinder binder, @Nullable List<Expression> expressions) {
    return expressions == null ? null : Each.map(expressions, binder::bind);
  }

  private static boolean isBound(WriteProgram program) {
    List<Expression> row = program.row();
    List<Expression> returning = program.returning();
    return (program.filter() == null || canRunAtRange(program.filter()))
        && (row == null || Each.all(row, PointWrite::canRunAtRange))
        && Each.all(program.checks(), PointWrite::canRunAtRange)
        && (returning == null || Each.all(returning, PointWrite::canRunAtRange));
  }

  private static boolean canRunAtRange(Expression expression) {
    return io.massifdb.expression.program.ScanProgram.isPushable(expression);
  }
}
