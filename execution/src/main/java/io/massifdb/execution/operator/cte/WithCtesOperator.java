package io.massifdb.execution.operator.cte;

import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.vector.Batch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Delivers the rows of a query, and releases its materialized CTEs when it ends.
public final class WithCtesOperator implements Operator {
  private final List<CteRows> ctes;
  private final Operator body;

  public WithCtesOperator(List<CteRows> ctes, Operator body) {
    this.ctes = ctes;
    this.body = body;
  }

  /// Exposed for a caller that runs the body many times over the same CTE rows.
  public Operator body() {
    return body;
  }

  @Override
  public void open() {
    body.open();
  }

  @Override
  public @Nullable Batch next() {
    return body.next();
  }

  @Override
  public void close() {
    try {
      body.close();
    } finally {
      ctes.reversed().forEach(CteRows::close);
    }
  }
}
