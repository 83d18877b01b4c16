package io.massifdb.sqlfrontend.bind.context;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Trees;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The statements of routines in LANGUAGE sql, and what their names mean.
public final class SqlBodies {
  private SqlBodies() {}

  public static List<ParsedStatement> statements(RoutineBody body) {
    return SqlParser.parse(text(body));
  }

  /// Holds a body that a client has just sent to the rules of [SqlParser#parseNew].
  public static void checkAsNew(RoutineBody body) {
    try {
      var _ = SqlParser.parseNew(text(body));
    } catch (SqlException e) {
      // The position refers to the body, not to the client's text.
      throw e.withPosition(0);
    }
  }

  private static String text(RoutineBody body) {
    return body.form() == RoutineBody.Form.RETURN ? "SELECT " + body.source() : body.source();
  }

  /// The names by which the statements read or change tables and views.
  public static List<List<String>> tableNames(List<ParsedStatement> statements) {
    List<List<String>> all = new ArrayList<>();
    for (ParsedStatement parsed : statements) {
      Statement statement = parsed.statement();
      List<List<String>> read = new ArrayList<>();
      List<@Nullable With> withs = new ArrayList<>();
      withs.add(statement instanceof Statement.Change change ? change.with() : null);
      for (Node part : Trees.parts(statement)) {
        Trees.forEach(
            part,
            node -> {
              if (node instanceof FromItem.Table table) {
                read.add(table.name());
              } else if (node instanceof QueryExpr query) {
                withs.add(query.with());
              }
            });
      }
      for (With with : withs) {
        if (with != null) {
          read.removeAll(Each.map(with.ctes(), it -> List.of(it.name())));
        }
      }
      all.addAll(read);
      Trees.targets(statement).forEach(it -> all.add(it.names));
    }
    return all;
  }

  /// For a standard body that is stored as written, returns a table that has taken over one of its
  /// [names][#tableNames] since the routine was created, or null.
  public static @Nullable Relation replacedTable(
      RoutineDescriptor routine,
      List<List<String>> names,
      CatalogSnapshot catalog,
      List<String> searchPath) {
    return names.stream()
        .flatMap(
            it -> CatalogNames.relation(it, catalog, routine.databaseId(), searchPath).stream())
        .filter(
            it -> it instanceof TableDescriptor && !routine.body().references().contains(it.id()))
        .findFirst()
        .orElse(null);
  }

  /// For a standard body that is stored as written, returns a routine that it calls without a
  /// schema although a built-in function of that name was added later, or null.
  public static @Nullable RoutineDescriptor hiddenRoutine(
      RoutineDescriptor routine, List<ParsedStatement> statements, CatalogSnapshot catalog) {
    return routine.body().references().stream()
        .flatMap(id -> catalog.routine(id).stream())
        .filter(called ->
            statements.stream()
                .flatMap(it -> Trees.parts(it.statement()).stream())
                .anyMatch(part -> Trees.any(part, it -> callsAddedFunction(it, called.name()))))
        .findFirst()
        .orElse(null);
  }

  private static boolean callsAddedFunction(Node node, String name) {
    return node instanceof Expr.Call call
        && call.name().equals(List.of(name))
        && (call.json() != null || Each.any(FunctionLibrary.functions(name), Function::isAdded));
  }

  /// Whether the tree has `x = NULL`. Its meaning depends on `transform_null_equals`, which a plan
  /// does not know, so such a body is not inlined.
  public static boolean comparesWithNull(Node body) {
    return Trees.any(
        body,
        node ->
            node instanceof Expr.Operator it
                && it.symbol().equals("=")
                && Each.any(
                    Trees.children(it),
                    side -> side instanceof Expr.Literal l && l.kind() == Expr.Literal.Kind.NULL));
  }

  /// Null unless the body is one query.
  public static @Nullable QueryExpr soleQuery(RoutineBody body) {
    List<ParsedStatement> statements = statements(body);
    return statements.size() == 1
            && statements.getFirst().asOf() == null
            && statements.getFirst().statement() instanceof Statement.Query query
        ? query.node()
        : null;
  }

  /// Null unless the body is a SELECT of one expression without any clause.
  public static @Nullable Expr soleExpression(RoutineBody body) {
    List<ParsedStatement> statements = statements(body);
    if (statements.size() != 1
        || !(statements.getFirst().statement() instanceof Statement.Query query)
        || !(query.node().body() instanceof QueryBody.Select select)
        || select.targets().size() != 1) {
      return null;
    }
    // Descend to check that the query has no clause besides that expression.
    Expr value = select.targets().getFirst().value();
    List<Node> below = Trees.children(query.node());
    while (below.size() == 1 && !(below.getFirst() instanceof Expr)) {
      below = Trees.children(below.getFirst());
    }
    return below.size() == 1 && select.from().isEmpty() ? value : null;
  }

  /// Returns the routine's inputs as variables, which the routine's name may qualify.
  public static Variables variables(RoutineDescriptor routine) {
    return new Inputs(
        routine.name(),
        Each.map(routine.inputs(), RoutineParameter::name),
        routine.body().isResolved());
  }

  private record Inputs(String routine, List<String> names, boolean areOfStoredBody)
      implements Variables {
    @Override
    public @Nullable Found find(List<String> name) {
      int qualified =
          name.size() > 1 && name.getFirst().equals(routine) ? names.indexOf(name.get(1)) : -1;
      int plain = names.indexOf(name.getFirst());
      return qualified >= 0
          ? new Variables.Found(qualified, 2)
          : plain >= 0 ? new Variables.Found(plain, 1) : null;
    }
  }
}
