package io.massifdb.expression.datatype.intarray;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.inverted.ArrayTerms;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import java.util.List;
import java.util.function.Consumer;

/// The terms of any array, which here also serve a `query_int`.
public final class IntArrayTerms implements TermScheme {
  /// About 1,000 numbers. The search for a longer query would take too long to build, or nest too
  /// deeply.
  private static final int QUERY_BYTES_MAX = 6_000;

  private final TermScheme arrays = new ArrayTerms();

  private IntArrayTerms() {}

  public static List<OperatorClass> classes() {
    return List.of(
        named("gin__int_ops", "gin", false),
        named("gist__int_ops", "gist", true),
        named("gist__intbig_ops", "gist", false));
  }

  private static OperatorClass named(String name, String method, boolean isDefault) {
    return new OperatorClass(
        name,
        method,
        isDefault,
        "intarray",
        "_int4",
        it -> it.isArray() && it.elementType().kind() == TypeKind.INT4,
        new IntArrayTerms());
  }

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    arrays.terms(value, type, terms);
  }

  @Override
  public boolean supports(Operator operator) {
    return operator.operand().kind() == TypeKind.QUERY_INT
        ? List.of("@@", "~~").contains(operator.name())
        : arrays.supports(operator);
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    if (!(operand instanceof byte[] query)) {
      return arrays.query(operator, operand, context);
    }
    if (query.length > QUERY_BYTES_MAX) {
      return TermQuery.ALL;
    }
    Operator contains = new Operator("@>", operator.column(), operator.column(), true);
    return IntQuery.fold(
        query,
        it -> arrays.query(contains, ArrayValue.of(SqlType.INT4, List.of((long) it)), context),
        _ -> TermQuery.ALL,
        (left, right) -> TermQuery.and(List.of(left, right)),
        (left, right) -> TermQuery.or(List.of(left, right)));
  }
}
