package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.expression.Coercion;
import io.massifdb.sqlfrontend.bind.expression.SortKeys;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalIntersect;
import org.apache.calcite.rel.logical.LogicalMinus;
import org.apache.calcite.rel.logical.LogicalUnion;

/// UNION, INTERSECT and EXCEPT.
final class SetOperations {
  private SetOperations() {}

  static OpenQuery bind(QueryBody.SetOperation operation, Scope scope) {
    List<OpenQuery> operands = new ArrayList<>();
    for (QueryExpr operand : operation.operands()) {
      operands.add(QueryBinder.bind(operand, scope));
    }
    return OpenQuery.of(scope, combine(operation, operands));
  }

  static BoundQuery combine(QueryBody.SetOperation operation, List<OpenQuery> operands) {
    if (operands.size() == 1) {
      return operands.getFirst().finish();
    }
    List<SqlType> types = types(operation, operands);
    if (!operation.all()) {
      types.forEach(SortKeys::requireEquality);
    }
    List<RelNode> inputs = operands.stream().map(it -> converted(it, types).rows()).toList();
    RelNode node =
        switch (operation.kind()) {
          case UNION -> LogicalUnion.create(inputs, operation.all());
          case INTERSECT -> LogicalIntersect.create(inputs, operation.all());
          case EXCEPT -> LogicalMinus.create(inputs, operation.all());
        };
    List<Heading> headings = new ArrayList<>();
    for (String name : operands.getFirst().names()) {
      int place = headings.size();
      String collation =
          operands
              .getFirst()
              .scope()
              .binding()
              .codePointCollations()
              .of(Each.map(operands, it -> it.outputs().get(place).value()));
      headings.add(new Heading(name, types.get(place), null, collation));
    }
    return new BoundQuery(node, headings);
  }

  static BoundQuery converted(OpenQuery query, List<SqlType> types) {
    return query.finish(new Coercion(query.scope().binding()).implicit(query.values(), types));
  }

  /// Strings and NULLs take the type of the first operand that has one.
  static List<SqlType> types(QueryBody.SetOperation operation, List<OpenQuery> operands) {
    int width = operands.getFirst().outputs().size();
    for (OpenQuery operand : operands) {
      if (operand.outputs().size() != width) {
        throw Errors.at(
            operand.outputs().isEmpty() ? 0 : operand.outputs().getFirst().value().position(),
            SqlState.SYNTAX_ERROR,
            "each " + operation.kind() + " query must have the same number of columns");
      }
    }
    List<SqlType> types = new ArrayList<>();
    for (int i = 0; i < width; i++) {
      List<Value> column = new ArrayList<>(operands.size());
      for (OpenQuery operand : operands) {
        column.add(operand.outputs().get(i).value());
      }
      Coercion coercion = new Coercion(operands.getFirst().scope().binding());
      // PostgreSQL resolves two operands at a time, so the first two settle on text if untyped.
      if (column.size() > 2 && column.get(0).isUnknown() && column.get(1).isUnknown()) {
        column.set(0, Value.of(coercion.resolveUnknown(column.get(0))));
      }
      types.add(coercion.columnType(operation.kind().toString(), column));
    }
    return types;
  }
}
