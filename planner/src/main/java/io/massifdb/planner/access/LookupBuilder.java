package io.massifdb.planner.access;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.planner.index.TableRead;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.IndexScan;
import io.massifdb.planner.plan.PhysicalPlan.LookupJoin;
import io.massifdb.planner.plan.SpanTemplate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Builds lookups in an index. The entries' columns follow those of the input.
public final class LookupBuilder {
  private final PhysicalPlan input;
  private final JoinKind kind;
  private final TableRead read;
  private final IndexLayout index;
  private final List<Expression> keys;
  private final List<Integer> delivered;
  private final List<Expression> late = new ArrayList<>();
  private final IndexScan entries;

  /// @param keys over the input, for the first key columns of the index
  /// @param read what is wanted of the entries
  public LookupBuilder(
      PhysicalPlan input, JoinKind kind, IndexLayout index, List<Expression> keys, TableRead read) {
    this.input = input;
    this.kind = kind;
    this.index = index;
    this.keys = keys;
    this.read = read;
    List<Expression> early = new ArrayList<>();
    for (Expression conjunct : read.testedOn(index, read.conjuncts())) {
      (ExpressionTree.isPushable(conjunct) ? early : late).add(conjunct);
    }
    Set<Integer> all = new LinkedHashSet<>(read.output());
    all.addAll(index.keyOrdinals().subList(0, keys.size()));
    late.forEach(conjunct -> all.addAll(ExpressionTree.columns(conjunct)));
    this.delivered = List.copyOf(all);
    TableRead some =
        new TableRead(read.table(), delivered, early, read.locking(), read.generated());
    this.entries = TableReads.scan(some, index, SpanTemplate.ALL);
  }

  /// Returns the index of a table column in the joined rows.
  public int place(int ordinal) {
    int place = delivered.indexOf(ordinal);
    if (place < 0) {
      throw new AssertionError("column " + ordinal + " of " + read.table().name() + " is not read");
    }
    return input.columns().size() + place;
  }

  /// @param condition over the pairs; null = none
  /// @param partners the estimated entries of one key
  public PhysicalPlan build(@Nullable Expression condition, double partners) {
    List<Expression> conditions = new ArrayList<>(ExpressionTree.conjuncts(condition));
    late.forEach(conjunct -> conditions.add(ExpressionTree.mapColumns(conjunct, this::place)));
    List<OutputColumn> columns = new ArrayList<>(input.columns());
    if (kind.outputsBothSides()) {
      columns.addAll(entries.columns());
    }
    List<Integer> found =
        index.keyOrdinals().subList(0, keys.size()).stream().map(delivered::indexOf).toList();
    return new LookupJoin(
        columns, input, kind, entries, keys, found, ExpressionTree.and(conditions), partners);
  }

  /// Returns the primary key columns within the joined rows of this lookup.
  public List<Expression> rowKeys() {
    TableLayout table = read.table();
    List<Expression> found = new ArrayList<>();
    for (int ordinal : table.primary().keyOrdinals()) {
      found.add(new Column(place(ordinal), table.columns().get(ordinal).type()));
    }
    return found;
  }
}
