package io.massifdb.sqlfrontend.bind.result;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.apache.calcite.rel.RelNode;

/// A query as algebra.
///
/// @param rows begins with the columns of the result; a query without any still has one field
public record BoundQuery(RelNode rows, List<Heading> columns) {
  public BoundQuery {
    columns = List.copyOf(columns);
  }

  public List<String> names() {
    return Each.map(columns, Heading::name);
  }

  public List<SqlType> types() {
    return Each.map(columns, Heading::type);
  }
}
