package io.massifdb.expression.datatype.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.search.TsQuery;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Indexes a `tsquery` by its words, which are all that `@>` and `<@` compare.
public final class QueryTerms implements TermScheme {
  private QueryTerms() {}

  public static OperatorClass operatorClass() {
    return new OperatorClass(
        "tsquery_ops",
        "gist",
        true,
        "",
        "tsquery",
        it -> it.kind() == TypeKind.TSQUERY,
        new QueryTerms());
  }

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    List<TsQuery.Term> words = TsQuery.of((byte[]) value).terms();
    words.forEach(it -> terms.accept(it.word().getBytes(UTF_8)));
    if (words.isEmpty()) {
      terms.accept(new byte[0]);
    }
  }

  @Override
  public boolean supports(Operator operator) {
    return operator.name().equals("@>") || operator.name().equals("<@");
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    List<TermQuery> words =
        new ArrayList<>(
            Each.map(TsQuery.of((byte[]) operand).terms(), it -> TermQuery.term(it.word())));
    if (operator.nameWithColumnFirst().equals("@>")) {
      return TermQuery.and(words);
    }
    words.add(TermQuery.term(""));
    return TermQuery.or(words);
  }
}
