package io.massifdb.sqlfrontend.deparse;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The parse tree of a definition, or of one statement of a routine's body.
///
/// @param statement null if the definition is an expression
/// @param expression null if it is a statement; `RETURN x` has both `SELECT x` and `x`
public record DefinitionTree(@Nullable Statement statement, @Nullable Expr expression) {
  public static List<DefinitionTree> of(Definition definition) {
    if (definition.isBody()) {
      RoutineBody body =
          ((RoutineDescriptor) definition.owner()).body().resolved(definition.text());
      return Each.map(SqlBodies.statements(body), it -> ofBody(it, body.form()));
    }
    return switch (definition.kind()) {
      case ROUTINE -> List.of();
      case QUERY, TRIGGER ->
          List.of(new DefinitionTree(SqlParser.parseOne(definition.text()).statement(), null));
      default ->
          List.of(new DefinitionTree(null, SqlParser.parseExpression(definition.text()).node()));
    };
  }

  private static DefinitionTree ofBody(ParsedStatement parsed, RoutineBody.Form form) {
    Statement statement = parsed.statement();
    if (parsed.asOf() != null || !(statement instanceof Statement.Planned)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "this statement cannot be part of a stored definition");
    }
    return new DefinitionTree(
        statement,
        form == RoutineBody.Form.RETURN
                && statement instanceof Statement.Query query
                && query.node().body() instanceof QueryBody.Select select
            ? select.targets().getFirst().value()
            : null);
  }

  public static boolean any(Definition definition, Predicate<Node> test) {
    return Each.any(of(definition), tree -> Each.any(tree.roots(), root -> Trees.any(root, test)));
  }

  public List<Node> roots() {
    return expression != null ? List.of(expression) : Trees.parts(requireNonNull(statement));
  }

  boolean hasTable() {
    return statement != null
        && (!Trees.targets(statement).isEmpty()
            || Each.any(roots(), root -> Trees.any(root, FromItem.class::isInstance)));
  }
}
