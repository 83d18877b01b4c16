package io.massifdb.sqlfrontend.tree;

import io.massifdb.kvapi.admission.Work;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Walks over parse trees, without recursion.
public final class Trees {
  private Trees() {}

  /// Visits the node and all below it, sub-queries included, in no particular order.
  public static void forEach(Node root, Consumer<Node> visitor) {
    var _ =
        any(
            root,
            node -> {
              visitor.accept(node);
              return false;
            });
  }

  public static boolean any(Node root, Predicate<Node> wanted) {
    Deque<Node> open = new ArrayDeque<>(List.of(root));
    while (!open.isEmpty()) {
      Work.checkpoint();
      Node node = open.pop();
      if (wanted.test(node)) {
        return true;
      }
      open.addAll(children(node));
    }
    return false;
  }

  public static boolean isDeeperThan(Node root, int levels) {
    List<Node> level = List.of(root);
    for (int depth = 0; !level.isEmpty(); depth++) {
      if (depth > levels) {
        return true;
      }
      Work.checkpoint();
      List<Node> below = new ArrayList<>();
      level.forEach(node -> below.addAll(children(node)));
      level = below;
    }
    return false;
  }

  /// Returns the position of the expression's first token.
  public static int start(Expr expression) {
    int first = expression.position();
    List<Node> below = children(expression);
    while (!below.isEmpty() && below.getFirst() instanceof Expr next) {
      first = next.position() > 0 ? Math.min(first, next.position()) : first;
      below = children(next);
    }
    return first;
  }

  /// Returns a node's direct children; those of an expression are in text order.
  public static List<Node> children(Node node) {
    Children children = new Children();
    switch (node) {
      case Expr expression -> children.of(expression);
      case FromItem item -> children.of(item);
      case QueryBody body -> children.of(body);
      case QueryExpr query -> {
        children.of(query.with());
        children.add(query.body(), query.offset(), query.limit());
        children.keys(query.order());
      }
    }
    return children.nodes;
  }

  /// The queries, expressions and items of FROM that a query or a DML statement consists of.
  public static List<Node> parts(Statement statement) {
    Children children = new Children();
    children.of(statement);
    return children.nodes;
  }

  /// The names of the tables that a statement changes, itself or in its WITH.
  public static List<SqlIdentifier> targets(Statement statement) {
    Children children = new Children();
    children.of(statement);
    if (statement instanceof Statement.Query query) {
      children.of(query.node().with());
    }
    return children.changed;
  }

  private static final class Children {
    final List<SqlIdentifier> changed = new ArrayList<>(0);
    final List<Node> nodes = new ArrayList<>();

    void add(@Nullable Node... some) {
      for (Node node : some) {
        if (node != null) {
          nodes.add(node);
        }
      }
    }

    void of(Expr expression) {
      switch (expression) {
        case Expr.Literal _, Expr.ColumnRef _, Expr.Star _, Expr.Parameter _, Expr.Default _ -> {}
        case Expr.Operator it -> add(it.left(), it.right());
        case Expr.Logical it -> nodes.addAll(it.operands());
        case Expr.Not it -> add(it.operand());
        case Expr.Test it -> add(it.operand());
        case Expr.IsDistinct it -> add(it.left(), it.right());
        case Expr.Between it -> add(it.operand(), it.lower(), it.upper());
        case Expr.InList it -> {
          add(it.operand());
          nodes.addAll(it.values());
        }
        case Expr.QuantifiedArray it -> add(it.left(), it.array());
        case Expr.QuantifiedQuery it -> add(it.left(), it.query());
        case Expr.SubQuery it -> add(it.query());
        case Expr.Cast it -> add(it.operand());
        case Expr.Collate it -> add(it.operand());
        case Expr.Case it -> {
          add(it.operand());
          it.branches().forEach(branch -> add(branch.test(), branch.result()));
          add(it.otherwise());
        }
        case Expr.Row it -> nodes.addAll(it.fields());
        case Expr.ArrayOf it -> nodes.addAll(it.elements());
        case Expr.Field it -> add(it.row());
        case Expr.AllFields it -> add(it.row());
        case Expr.WithField it -> add(it.row(), it.value());
        case Expr.Subscript it -> {
          add(it.array());
          it.indexes().forEach(index -> add(index.lower(), index.upper()));
          add(it.assigned());
        }
        case Expr.NamedArgument it -> add(it.value());
        case Expr.Call it -> {
          nodes.addAll(it.arguments());
          JsonSyntax json = it.json();
          if (json != null) {
            json.defaults().forEach(nodes::add);
          }
          keys(it.order());
          add(it.filter());
          of(it.over());
        }
      }
    }

    void of(FromItem item) {
      switch (item) {
        case FromItem.Table it -> {
          FromItem.Sample sample = it.sample();
          if (sample != null) {
            nodes.addAll(sample.arguments());
            add(sample.seed());
          }
        }
        case FromItem.Derived it -> add(it.query());
        case FromItem.Functions it -> nodes.addAll(it.calls());
        case FromItem.Join it -> add(it.left(), it.right(), it.on());
      }
    }

    void of(QueryBody body) {
      switch (body) {
        case QueryBody.Values it -> it.rows().forEach(nodes::addAll);
        case QueryBody.SetOperation it -> nodes.addAll(it.operands());
        case QueryBody.Select it -> {
          nodes.addAll(it.distinctOn());
          targets(it.targets());
          nodes.addAll(it.from());
          add(it.where(), it.having());
          it.groupBy().forEach(this::of);
          it.windows().forEach(this::of);
        }
      }
    }

    void of(GroupItem item) {
      nodes.addAll(item.keys());
      item.items().forEach(this::of);
    }

    void of(@Nullable WindowSpec window) {
      if (window != null) {
        nodes.addAll(window.partition());
        keys(window.order());
        WindowSpec.Frame frame = window.frame();
        if (frame != null) {
          add(frame.lower().offset(), frame.upper().offset());
        }
      }
    }

    void of(@Nullable With with) {
      if (with != null) {
        with.ctes().forEach(cte -> of(cte.statement()));
      }
    }

    void of(Statement statement) {
      if (statement instanceof Statement.Change change) {
        changed.add(change.table());
        of(change.with());
        targets(change.returning().targets());
      }
      switch (statement) {
        case Statement.Query it -> add(it.node());
        case Statement.Insert it -> {
          add(it.source());
          Statement.OnConflict conflict = it.onConflict();
          if (conflict != null) {
            assignments(Objects.requireNonNullElse(conflict.update(), List.of()));
            add(conflict.where());
          }
        }
        case Statement.Update it -> {
          assignments(it.assignments());
          nodes.addAll(it.from());
          add(it.where());
        }
        case Statement.Delete it -> {
          nodes.addAll(it.using());
          add(it.where());
        }
        case Statement.Merge it -> {
          add(it.source(), it.condition());
          it.clauses().forEach(this::of);
        }
        case Ddl _, Utility _, JobStatement _ -> {}
      }
    }

    void of(Statement.MergeClause clause) {
      add(clause.condition());
      switch (clause.action()) {
        case Statement.MergeAction.Update it -> assignments(it.assignments());
        case Statement.MergeAction.Insert it -> nodes.addAll(it.values());
        case Statement.MergeAction.Delete _, Statement.MergeAction.Nothing _ -> {}
      }
    }

    void keys(List<SortItem> order) {
      order.forEach(item -> add(item.key()));
    }

    void targets(List<Target> targets) {
      targets.forEach(target -> add(target.value()));
    }

    void assignments(List<Statement.Assignment> assignments) {
      assignments.forEach(assignment -> add(assignment.value()));
    }
  }
}
