package io.massifdb.sqlfrontend.validate;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.Limits;
import io.massifdb.kvapi.admission.Work;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.schema.TransientTable;
import org.apache.calcite.sql.SqlWithItem;
import org.jspecify.annotations.Nullable;

/// Decides, for one statement, which CTEs and views are computed once ([SharedScan]) and which are
/// inlined wherever they are read.
///
/// Inlining lets conditions reach the tables, so small queries are always inlined. A large one with
/// several readers is shared: queries that each read the one before twice would otherwise grow
/// exponentially.
final class SharedQueries {
  /// PostgreSQL materializes every CTE with several readers.
  private static final int CTE_NODES_MAX = 16;

  /// PostgreSQL always inlines views, and users count on that.
  private static final int VIEW_NODES_MAX = 200;

  private static final int DIRECT_VIEWS_MAX = 200;

  private final Map<Long, ValidatedQuery> validatedViews = new HashMap<>();
  private final Map<String, Integer> readersByName = new HashMap<>();
  private final Map<Long, SharedScan.Query> views = new HashMap<>();
  private final IdentityHashMap<SqlWithItem, SharedScan.Query> ctes = new IdentityHashMap<>();
  private int inlinedNodes;
  private int directViews;
  private int depth;

  /// Validates or converts a query that another one reads.
  <T> T nested(Supplier<T> work) {
    if (depth > Limits.QUERY_DEPTH) {
      throw Limits.tooDeep("Queries, CTEs and views", Limits.QUERY_DEPTH);
    }
    depth++;
    try {
      return work.get();
    } finally {
      depth--;
    }
  }

  /// Adds what a query that is about to be converted names in its FROM clauses.
  void noteReaders(Map<List<String>, Integer> readers) {
    readers.forEach((name, count) -> readersByName.merge(name.getLast(), count, Integer::sum));
  }

  /// Counts a view that [DirectBinder] inlines; false when they become too many.
  boolean mayInlineView() {
    return ++directViews <= DIRECT_VIEWS_MAX;
  }

  /// A view is validated once for a statement.
  ValidatedQuery validated(TableDescriptor view, Supplier<ValidatedQuery> validation) {
    ValidatedQuery query = validatedViews.get(view.id());
    if (query == null) {
      query = nested(validation);
      validatedViews.put(view.id(), query);
    }
    return query;
  }

  /// The rows of a view for one more reader.
  RelNode view(TableDescriptor view, Supplier<RelNode> expansion) {
    SharedScan.Query shared = views.get(view.id());
    if (shared != null) {
      return new SharedScan(shared);
    }
    RelNode rows = expansion.get();
    if (readersByName.getOrDefault(view.name(), 0) <= 1) {
      return rows;
    }
    Contents contents = new Contents(rows);
    if (contents.nodes <= VIEW_NODES_MAX || contents.isVolatile) {
      return inlined(rows, contents);
    }
    shared = query(view.name(), rows);
    views.put(view.id(), shared);
    return new SharedScan(shared);
  }

  /// Null unless the CTE is known to be shared.
  @Nullable RelNode scanOf(SqlWithItem cte) {
    SharedScan.Query shared = ctes.get(cte);
    return shared == null ? null : new SharedScan(shared);
  }

  /// The rows of a CTE that has several readers, for one of them.
  ///
  /// @param bound binds the columns that the CTE's own sub-queries read of its rows
  RelNode cte(SqlWithItem cte, RelNode rows, UnaryOperator<RelNode> bound) {
    Contents contents = new Contents(rows);
    if (contents.nodes <= CTE_NODES_MAX) {
      return inlined(rows, contents);
    }
    RelNode whole = bound.apply(rows);
    if (!new Contents(whole).isClosed() || !RelOptUtil.getVariablesUsed(whole).isEmpty()) {
      return inlined(rows, contents);
    }
    SharedScan.Query shared = query(cte.name.getSimple(), whole);
    ctes.put(cte, shared);
    return new SharedScan(shared);
  }

  private SharedScan.Query query(String name, RelNode rows) {
    return new SharedScan.Query(views.size() + ctes.size(), name, rows);
  }

  private RelNode inlined(RelNode rows, Contents contents) {
    inlinedNodes += contents.nodes;
    if (inlinedNodes > Limits.COPIED_NODES) {
      throw Limits.tooManyCopies();
    }
    return rows;
  }

  /// What a tree holds, its sub-queries included.
  private static final class Contents extends RexShuttle {
    private final Set<List<String>> workingTables = new HashSet<>();
    private int nodes;
    private boolean isVolatile;
    private boolean readsOuterRow;

    Contents(RelNode root) {
      visit(root);
    }

    /// Whether the rows are the same wherever they are read.
    boolean isClosed() {
      return !readsOuterRow && workingTables.isEmpty();
    }

    private void visit(RelNode node) {
      Work.checkpoint();
      nodes++;
      var _ = node.accept(this);
      node.getInputs().forEach(this::visit);
      if (node instanceof TableScan scan && scan.getTable().unwrap(TransientTable.class) != null) {
        workingTables.add(scan.getTable().getQualifiedName());
      } else if (node instanceof RepeatUnion repeat) {
        workingTables.remove(Objects.requireNonNull(repeat.getTransientTable()).getQualifiedName());
      }
    }

    @Override
    public RexNode visitCall(RexCall call) {
      readsOuterRow |= call.getOperator() instanceof OuterColumn;
      isVolatile |=
          call.getOperator() instanceof ResolvedOperator resolved
              && resolved.function().isVolatile();
      return super.visitCall(call);
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery subQuery) {
      visit(subQuery.rel);
      return super.visitSubQuery(subQuery);
    }
  }
}
