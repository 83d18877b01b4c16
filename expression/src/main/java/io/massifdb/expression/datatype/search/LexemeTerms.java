package io.massifdb.expression.datatype.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.search.TsQuery;
import io.massifdb.expression.search.TsVector;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import java.util.function.Consumer;

/// Indexes a `tsvector` by its lexemes. Weights, positions and negations are left to the test of
/// the row.
public final class LexemeTerms implements TermScheme {
  private LexemeTerms() {}

  public static List<OperatorClass> classes() {
    return Each.map(
        List.of("gin", "gist"),
        method ->
            new OperatorClass(
                "tsvector_ops",
                method,
                true,
                "",
                "tsvector",
                it -> it.kind() == TypeKind.TSVECTOR,
                new LexemeTerms()));
  }

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    TsVector.of((byte[]) value).lexemes().forEach(it -> terms.accept(it.word().getBytes(UTF_8)));
  }

  @Override
  public boolean supports(Operator operator) {
    return operator.name().equals("@@") || operator.name().equals("@@@");
  }

  @Override
  public boolean isExact(Operator operator, Object operand) {
    return isExact(TsQuery.of((byte[]) operand));
  }

  private static boolean isExact(TsQuery query) {
    return switch (query) {
      case TsQuery.Empty _ -> true;
      case TsQuery.Term it -> it.weights() == 0;
      case TsQuery.Operation it ->
          switch (it.operator()) {
            case NOT, PHRASE -> false;
            case AND, OR -> isExact(it.left()) && isExact(it.right());
          };
    };
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    return query(TsQuery.of((byte[]) operand));
  }

  private static TermQuery query(TsQuery query) {
    return switch (query) {
      case TsQuery.Empty _ -> TermQuery.NONE;
      case TsQuery.Term it ->
          it.prefix() ? TermQuery.prefix(it.word().getBytes(UTF_8)) : TermQuery.term(it.word());
      case TsQuery.Operation it ->
          switch (it.operator()) {
            case NOT -> TermQuery.ALL;
            case AND, PHRASE -> TermQuery.and(List.of(query(it.left()), query(it.right())));
            case OR -> TermQuery.or(List.of(query(it.left()), query(it.right())));
          };
    };
  }
}
