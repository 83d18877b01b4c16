package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.algebra.SharedScan;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.NamedQuery;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A CTE or a view, which is either inlined wherever it is read or computed once for all readers.
///
/// Inlining lets conditions reach the tables, so small queries are inlined. A large one with
/// several readers is shared: queries that each read the one before twice would otherwise grow
/// exponentially. Only a query that reads no outer row can be shared.
final class ReusedQuery implements NamedQuery {
  /// PostgreSQL materializes every CTE with several readers.
  private static final int CTE_NODES_MAX = 16;

  /// PostgreSQL always inlines views, and users count on that.
  private static final int VIEW_NODES_MAX = 200;

  private final String name;
  private final Supplier<BoundQuery> binder;
  private final Binding binding;
  private final BoundQuery first;
  private final int levels;
  private @Nullable ExpressionSummary contents;
  private SharedScan.@Nullable Query shared;
  private int inlinedNodesMax = Integer.MAX_VALUE;
  private boolean isView;
  private boolean wasRead;

  private ReusedQuery(String name, Supplier<BoundQuery> binder, Binding binding) {
    this.name = name;
    this.binder = binder;
    this.binding = binding;
    List<BoundQuery> bound = new ArrayList<>();
    this.levels = binding.levelsOf(() -> bound.add(binder.get()));
    this.first = bound.getFirst();
  }

  static ReusedQuery ofView(String name, Supplier<BoundQuery> binder, Binding binding) {
    ReusedQuery view = new ReusedQuery(name, binder, binding);
    view.inlinedNodesMax = VIEW_NODES_MAX;
    view.isView = true;
    return view;
  }

  /// @param severalReaders as far as the text tells
  /// @param isVolatile whether the CTE calls a volatile function, which must run once for each row
  static ReusedQuery ofCte(
      With.Cte cte,
      boolean severalReaders,
      boolean isVolatile,
      Supplier<BoundQuery> binder,
      Binding binding) {
    ReusedQuery query = new ReusedQuery(cte.name(), binder, binding);
    query.inlinedNodesMax =
        Boolean.FALSE.equals(cte.materialized()) ? VIEW_NODES_MAX : CTE_NODES_MAX;
    boolean once =
        isVolatile
            || Boolean.TRUE.equals(cte.materialized())
            || (severalReaders && query.contents().nodes() > query.inlinedNodesMax);
    if (once && query.contents().isClosed()) {
      query.share(query.first);
    } else if (isVolatile && severalReaders) {
      throw Errors.at(
          cte.position(),
          SqlState.FEATURE_NOT_SUPPORTED,
          "a volatile CTE that reads an outer row cannot be read more than once");
    }
    return query;
  }

  private ExpressionSummary contents() {
    if (contents == null) {
      contents = ExpressionSummary.of(first.rows());
    }
    return contents;
  }

  private void share(BoundQuery query) {
    shared = new SharedScan.Query(binding.newId(), name, query.rows());
  }

  @Override
  public BoundQuery read(int position) {
    binding.checkDepth(levels);
    if (shared == null && wasRead) {
      // Each copy has correlation variables of its own.
      binding.noteCopy(contents().nodes());
      BoundQuery copy = binder.get();
      if (contents().nodes() <= inlinedNodesMax
          || !contents().isClosed()
          || (isView && contents().isVolatile())) {
        return copy;
      }
      share(copy);
    }
    wasRead = true;
    return shared == null ? first : new BoundQuery(new SharedScan(shared), first.columns());
  }
}
