package io.massifdb.sqlfrontend.bind;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The statements of routines in LANGUAGE sql, and what their names mean.
public final class SqlBodies {
  private SqlBodies() {}

  public static List<ParsedStatement> statements(RoutineBody body) {
    return SqlParser.parse(
        body.form() == RoutineBody.Form.RETURN ? "SELECT " + body.source() : body.source());
  }

  /// Whether it is a standard body that consists of one query or expression.
  public static boolean isOneQuery(RoutineBody body) {
    if (!body.isStandard()) {
      return false;
    }
    List<ParsedStatement> statements = statements(body);
    return statements.size() == 1 && statements.getFirst().statement() instanceof Statement.Query;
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
    // The query holds the list, and the list the expression, and nothing else.
    Expr value = select.targets().getFirst().value();
    List<Node> below = Trees.children(query.node());
    while (below.size() == 1 && !(below.getFirst() instanceof Expr)) {
      below = Trees.children(below.getFirst());
    }
    return below.size() == 1 && select.from().isEmpty() ? value : null;
  }

  /// The inputs by their names, which the routine's name may qualify.
  public static Variables variables(RoutineDescriptor routine) {
    List<String> names = Each.map(routine.inputs(), RoutineParameter::name);
    return name -> {
      int qualified =
          name.size() > 1 && name.getFirst().equals(routine.name())
              ? names.indexOf(name.get(1))
              : -1;
      int plain = names.indexOf(name.getFirst());
      return qualified >= 0
          ? new Variables.Found(qualified, 2)
          : plain >= 0 ? new Variables.Found(plain, 1) : null;
    };
  }
}
