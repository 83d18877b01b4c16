package io.massifdb.expression.datatype.hstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.pairs.Hstore;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/// Indexes an `hstore` by its pairs: a term is the key, a zero byte, and the value behind a mark.
public final class HstoreTerms implements TermScheme {
  private HstoreTerms() {}

  public static List<OperatorClass> classes() {
    return Each.map(
        List.of("gin", "gist"),
        method ->
            new OperatorClass(
                method + "_hstore_ops",
                method,
                true,
                "hstore",
                "hstore",
                it -> it.kind() == TypeKind.HSTORE,
                new HstoreTerms()));
  }

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    Hstore.of((byte[]) value)
        .forEach((key, it) ->
            terms.accept((key + '\0' + (it == null ? "n" : "v" + it)).getBytes(UTF_8)));
  }

  @Override
  public boolean supports(Operator operator) {
    return List.of("@>", "?", "?|", "?&").contains(operator.nameWithColumnFirst());
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    if (operand instanceof byte[] contained) {
      List<TermQuery> pairs = new ArrayList<>();
      terms(contained, operator.operand(), it -> pairs.add(TermQuery.term(it)));
      return TermQuery.and(pairs);
    }
    List<TermQuery> keys = new ArrayList<>();
    for (Object key :
        operand instanceof ArrayValue array ? array.values() : Collections.singletonList(operand)) {
      if (key instanceof String name) {
        keys.add(TermQuery.prefix((name + '\0').getBytes(UTF_8)));
      }
    }
    return operator.name().equals("?&") ? TermQuery.and(keys) : TermQuery.or(keys);
  }
}
