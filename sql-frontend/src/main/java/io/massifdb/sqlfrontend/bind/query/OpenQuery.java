package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.Coercion;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.CodePointCollations;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;

/// A query without its final projection, so that its consumer (UNION, INSERT) can still assign
/// types to string literals, NULLs and parameters.
///
/// @param outputs expressions over the rows' columns
public record OpenQuery(Scope scope, Rows rows, List<Output> outputs) {
  /// The first columns of the rows as they are.
  static OpenQuery of(Scope scope, BoundQuery query) {
    Rows rows = scope.rows(query.rows());
    List<Output> outputs = new ArrayList<>();
    for (Heading heading : query.columns()) {
      Column column = rows.columns().get(outputs.size());
      column.collate(heading.codePointCollation());
      Value value = Value.of(column.read());
      outputs.add(new Output(heading.name(), value, heading.origin()));
    }
    return new OpenQuery(scope, rows, outputs);
  }

  public List<Value> values() {
    return Each.map(outputs, Output::value);
  }

  public List<String> names() {
    return Each.map(outputs, Output::name);
  }

  /// Adds the projection, resolving unknown types to text.
  public BoundQuery finish() {
    return finish(Each.map(values(), new Coercion(scope.binding())::resolveUnknown));
  }

  BoundQuery finish(List<RexNode> values) {
    List<Heading> headings = new ArrayList<>(outputs.size());
    for (Output output : outputs) {
      SqlType type = TypeFactory.sqlType(values.get(headings.size()).getType());
      String collation =
          type.isCollatable() && !CodePointCollations.hasOwn(type)
              ? scope.binding().codePointCollations().of(List.of(output.value()))
              : "";
      headings.add(new Heading(output.name(), type, output.origin(), collation));
    }
    boolean projected =
        !(rows.node() instanceof TableScan)
            && rows.node().getRowType().getFieldNames().equals(names());
    return new BoundQuery(
        projected && values.equals(rows.readAll()) ? rows.node() : rows.project(values, names()),
        headings);
  }
}
