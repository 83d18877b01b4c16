package io.massifdb.expression.datatype.search;

import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.search.TsQuery;
import io.massifdb.expression.search.TsVector;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.RecordValue;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The functions of text search that run a query: `ts_stat`, and `ts_rewrite` with a table of
/// rules.
public final class QueryingFunctions {
  private static final List<SqlType> STATISTICS = List.of(SqlType.TEXT, SqlType.INT4, SqlType.INT4);

  private record Counts(long documents, long entries) {
    Counts plus(Counts other) {
      return new Counts(documents + other.documents, entries + other.entries);
    }
  }

  private QueryingFunctions() {}

  static void register(FunctionRegistry registry) {
    for (String weights : List.of("", ",text")) {
      registry
          .rows(
              "ts_stat(text" + weights + ") record",
              (a, site) -> statistics(text(a, 0), a.length > 1 ? text(a, 1) : "", site.context()))
          .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
    }
    registry
        .strict(
            "ts_rewrite(tsquery,text) tsquery",
            (a, site) -> rewritten(SearchFunctions.query(a, 0), text(a, 1), site.context()).datum())
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
  }

  public static boolean includes(Function function) {
    return function.isGatewayOnly()
        && (function.name().equals("ts_stat") || function.name().equals("ts_rewrite"));
  }

  /// @param letters the weights that count; all if it names none
  private static Iterator<RecordValue> statistics(
      String sql, String letters, EvaluationContext context) {
    List<Integer> weights =
        letters
            .chars()
            .map(it -> LexemeScanner.weight((char) it))
            .filter(it -> it >= 0)
            .boxed()
            .toList();
    Map<String, Counts> words = new TreeMap<>(TsVector::compare);
    context
        .routines()
        .query(
            sql,
            (types, row) -> {
              require(
                  types,
                  List.of(TypeKind.TSVECTOR),
                  "ts_stat query must return one tsvector column");
              if (!(row[0] instanceof byte[] datum)) {
                return;
              }
              for (TsVector.Lexeme lexeme : TsVector.of(datum).lexemes()) {
                long entries =
                    weights.isEmpty()
                        ? Math.max(1, lexeme.positions().size())
                        : lexeme.positions().stream()
                            .filter(it -> weights.contains(it.weight()))
                            .count();
                if (entries > 0) {
                  Headroom.requireNext(words.size());
                  words.merge(lexeme.word(), new Counts(1, entries), Counts::plus);
                }
              }
            });
    return words.entrySet().stream()
        .map(it ->
            new RecordValue(
                STATISTICS,
                List.of(it.getKey(), it.getValue().documents(), it.getValue().entries())))
        .iterator();
  }

  private static TsQuery rewritten(TsQuery query, String sql, EvaluationContext context) {
    TsQuery[] result = {query};
    context
        .routines()
        .query(
            sql,
            (types, row) -> {
              require(
                  types,
                  List.of(TypeKind.TSQUERY, TypeKind.TSQUERY),
                  "ts_rewrite query must return two tsquery columns");
              if (row[0] instanceof byte[] target && row[1] instanceof byte[] substitute) {
                result[0] =
                    QueryRewrites.rewriteInTurn(
                        result[0], TsQuery.of(target), TsQuery.of(substitute));
              }
            });
    return result[0];
  }

  private static void require(List<SqlType> types, List<TypeKind> kinds, String message) {
    if (!Each.map(types, SqlType::kind).equals(kinds)) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, message);
    }
  }
}
