package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The conditions of all domains in a type: its own, those of an array's elements, those of a row's
/// fields. Looks at one value at a time; [DomainNode] is for the type's own over whole vectors.
public interface DomainChecks {
  DomainChecks NONE = (_, _) -> {};

  /// Raises 23502 or 23514 if the value, or a part of it, violates its domain.
  void check(@Nullable Object value, EvaluationContext context);

  static DomainChecks of(SqlType type) {
    DomainType domain = type.domain();
    if (domain == null) {
      return ofParts(type);
    }
    DomainChecks parts = ofParts(domain.base());
    CompiledExpression own =
        new DomainNode(Evaluator.compile(new Expression.Column(0, domain.base())), type);
    return (value, context) -> {
      parts.check(value, context);
      Vector one = Vector.create(domain.base(), 1);
      one.set(0, value);
      own.evaluate(new Batch(1, new Vector[] {one}, null, 1), context);
    };
  }

  /// Without the conditions of the type itself.
  static DomainChecks ofParts(SqlType type) {
    if (!type.hasDomainParts()) {
      return NONE;
    }
    RowType row = type.row();
    if (row != null) {
      List<DomainChecks> fields = row.types().stream().map(DomainChecks::of).toList();
      return (value, context) -> {
        for (int i = 0; value instanceof RecordValue record && i < fields.size(); i++) {
          fields.get(i).check(record.values().get(i), context);
        }
      };
    }
    DomainChecks element = of(type.elementWithDomain());
    return (value, context) -> {
      if (value instanceof ArrayValue array) {
        array.values().forEach(each -> element.check(each, context));
      }
    };
  }

  /// Returns the row if its fields meet the conditions of their domains. A row that comes from
  /// outside needs this, because no conversion looks at a value that has the type already.
  static RecordValue checked(RecordValue row, RowType type, EvaluationContext context) {
    ofParts(SqlType.row(type)).check(row, context);
    return row;
  }
}
