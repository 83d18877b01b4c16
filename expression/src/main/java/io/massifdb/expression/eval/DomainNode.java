package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// Casts values of a domain's base type to the domain by checking its constraints.
public final class DomainNode extends CompiledExpression {
  private final CompiledExpression operand;
  private final DomainType domain;

  /// In the order of their names, in which PostgreSQL tests them.
  private final List<DomainType.Check> checks;

  private final List<CompiledExpression> conditions;

  public DomainNode(CompiledExpression operand, SqlType target) {
    super(target);
    this.operand = operand;
    this.domain = Objects.requireNonNull(target.domain());
    this.checks =
        domain.checks().stream().sorted(Comparator.comparing(DomainType.Check::name)).toList();
    this.conditions =
        checks.stream().map(check -> Evaluator.compile(Expression.of(check))).toList();
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    Vector values = operand.evaluate(rows, context);
    if (domain.notNull()) {
      for (int i = 0; i < rows.count(); i++) {
        if (values.isNull(rows.row(i))) {
          throw domain.nullNotAllowed();
        }
      }
    }
    context.admitChecksOf(domain);
    Batch batch =
        new Batch(rows.batch().rowCount(), new Vector[] {values}, rows.selection(), rows.count());
    for (int i = 0; i < conditions.size(); i++) {
      check(conditions.get(i).evaluate(batch, context), rows, checks.get(i));
    }
    return values;
  }

  /// A condition that is unknown is not violated.
  private void check(Vector truth, Rows rows, DomainType.Check check) {
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      if (!truth.isNull(row) && !((LongVector) truth).getBoolean(row)) {
        throw domain.violated(check);
      }
    }
  }
}
