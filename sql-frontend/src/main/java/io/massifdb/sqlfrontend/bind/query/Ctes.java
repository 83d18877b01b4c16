package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.NamedQuery;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Trees;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Binds a WITH clause. A CTE sees those before it, and under RECURSIVE all.
public final class Ctes {
  /// Runs CTEs before the rest of the statement, as steps of their own.
  public interface Steps {
    /// For contexts that forbid data-modifying CTEs.
    Steps NONE =
        (cte, _, _) -> {
          if (cte.statement() instanceof Statement.Query) {
            return null;
          }
          throw Errors.at(
              cte.position(),
              SqlState.FEATURE_NOT_SUPPORTED,
              "WITH clause containing a data-modifying statement must be at the top level");
        };

    /// Returns a query over the step's rows, or null if the CTE needs no step.
    @Nullable NamedQuery run(With.Cte cte, Scope scope, boolean isVolatile);
  }

  private final With with;
  private final Steps steps;
  private final Map<String, Integer> readers = new HashMap<>();

  private Ctes(With with, Steps steps) {
    this.with = with;
    this.steps = steps;
  }

  /// Returns a scope in which the CTEs are visible.
  ///
  /// @param statement all trees that may read them, including the WITH clause's own
  public static Scope define(@Nullable With with, List<Node> statement, Scope outer, Steps steps) {
    if (with == null) {
      return outer;
    }
    Set<String> names = new HashSet<>();
    for (With.Cte cte : with.ctes()) {
      if (!names.add(cte.name())) {
        throw Errors.at(
            cte.position(),
            SqlState.DUPLICATE_ALIAS,
            "WITH query name \"" + cte.name() + "\" specified more than once");
      }
    }
    Ctes ctes = new Ctes(with, steps);
    statement.forEach(tree -> countReaders(tree, ctes.readers));
    return with.recursive() ? ctes.together(outer) : ctes.inOrder(outer);
  }

  /// Counts by name, so a CTE that an inner WITH shadows is overcounted.
  private static void countReaders(Node tree, Map<String, Integer> readers) {
    Trees.forEach(
        tree,
        node -> {
          if (node instanceof FromItem.Table table && table.name().size() == 1) {
            readers.merge(table.name().getFirst(), 1, Integer::sum);
          }
        });
  }

  private Scope inOrder(Scope outer) {
    Scope scope = outer;
    for (With.Cte cte : with.ctes()) {
      scope = scope.defining(Map.of(cte.name(), bind(cte, scope)));
    }
    return scope;
  }

  private Scope together(Scope outer) {
    Map<String, NamedQuery> all = new HashMap<>();
    Scope scope = outer.defining(all);
    List<Deferred> deferred = with.ctes().stream().map(cte -> new Deferred(cte, scope)).toList();
    deferred.forEach(it -> all.put(it.cte.name(), it));
    deferred.forEach(Deferred::bound);
    return scope;
  }

  /// A CTE that is bound on first use, since it may be defined after its reader.
  private final class Deferred implements NamedQuery {
    private final With.Cte cte;
    private final Scope scope;
    private @Nullable NamedQuery query;
    private boolean binding;

    Deferred(With.Cte cte, Scope scope) {
      this.cte = cte;
      this.scope = scope;
    }

    NamedQuery bound() {
      if (query == null) {
        if (binding) {
          throw Errors.at(
              cte.position(),
              SqlState.FEATURE_NOT_SUPPORTED,
              "mutual recursion between WITH items is not implemented");
        }
        binding = true;
        query = bind(cte, scope);
      }
      return query;
    }

    @Override
    public BoundQuery read(int position) {
      return bound().read(position);
    }
  }

  private NamedQuery bind(With.Cte cte, Scope scope) {
    Map<String, Integer> own = new HashMap<>();
    List<Node> parts = Trees.parts(cte.statement());
    parts.forEach(tree -> countReaders(tree, own));
    int selfReferences = own.getOrDefault(cte.name(), 0);
    boolean recursive = with.recursive() && selfReferences > 0;
    if (!recursive && (cte.search() != null || cte.cycle() != null)) {
      throw Errors.at(cte.position(), SqlState.SYNTAX_ERROR, "WITH query is not recursive");
    }
    boolean isVolatile =
        parts.stream()
            .anyMatch(
                tree -> Trees.any(tree, node -> isVolatileCall(node, scope.binding().context())));
    if (recursive && !(cte.statement() instanceof Statement.Query)) {
      throw Errors.at(
          cte.position(),
          Errors.INVALID_RECURSION,
          "recursive query \"" + cte.name() + "\" must not contain data-modifying statements");
    }

    NamedQuery step = steps.run(cte, scope, isVolatile && !recursive);
    if (step != null) {
      return position -> named(cte, step.read(position));
    }
    QueryExpr query = ((Statement.Query) cte.statement()).node();
    return ReusedQuery.ofCte(
        cte,
        readers.getOrDefault(cte.name(), 0) - selfReferences > 1,
        isVolatile,
        () ->
            recursive
                ? new RecursiveCte(cte, query, scope).bind()
                : named(cte, QueryBinder.bind(query, scope).finish()),
        scope.binding());
  }

  private static boolean isVolatileCall(Node node, BindContext context) {
    return node instanceof Expr.Call call
        && CatalogRoutines.mayBeVolatile(
            call.name(), context.catalog(), context.databaseId(), context.searchPath());
  }

  /// Applies the CTE's column list.
  static BoundQuery named(With.Cte cte, BoundQuery query) {
    if (cte.columns().size() > query.columns().size()) {
      throw Errors.at(
          cte.position(),
          SqlState.INVALID_COLUMN_REFERENCE,
          "WITH query \"%s\" has %d columns available but %d columns specified"
              .formatted(cte.name(), query.columns().size(), cte.columns().size()));
    }
    List<Heading> headings = new ArrayList<>(query.columns());
    for (int i = 0; i < cte.columns().size(); i++) {
      Heading old = headings.get(i);
      headings.set(
          i, new Heading(cte.columns().get(i), old.type(), old.origin(), old.codePointCollation()));
    }
    return new BoundQuery(query.rows(), headings);
  }
}
