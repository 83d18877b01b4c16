package io.massifdb.expression.datatype.search;

import static io.massifdb.expression.datatype.search.SearchFunctions.query;
import static io.massifdb.expression.datatype.search.SearchFunctions.vector;
import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.integer;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.search.TsQuery;
import io.massifdb.expression.search.TsQuery.Operator;
import io.massifdb.expression.search.TsVector;
import io.massifdb.expression.search.TsVector.Lexeme;
import io.massifdb.expression.search.TsVector.Position;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The functions and operators that combine or transform `tsvector` and `tsquery` values.
final class VectorFunctions {
  private VectorFunctions() {}

  static void register(FunctionRegistry registry) {
    for (String name : List.of("||", "tsvector_concat")) {
      registry.strict(
          name + "(tsvector,tsvector) tsvector",
          (a, _) -> vector(a, 0).concat(vector(a, 1)).datum());
    }
    registry.strict("length(tsvector) int4", (a, _) -> (long) vector(a, 0).lexemes().size());
    registry.strict(
        "strip(tsvector) tsvector",
        (a, _) -> changed(a, all -> all.map(it -> new Lexeme(it.word(), List.of()))));
    registry.strict("setweight(tsvector,char) tsvector", (a, _) -> weighted(a, _ -> true));
    registry.strict(
        "setweight(tsvector,char,text[]) tsvector",
        (a, _) -> weighted(a, new HashSet<>(array(a, 2).values())::contains));
    registry.strict(
        "ts_delete(tsvector,text) tsvector",
        (a, _) -> changed(a, all -> all.filter(it -> !it.word().equals(a[1]))));
    registry.strict(
        "ts_delete(tsvector,text[]) tsvector",
        (a, _) -> {
          Set<@Nullable Object> words = new HashSet<>(array(a, 1).values());
          return changed(a, all -> all.filter(it -> !words.contains(it.word())));
        });
    registry.strict("ts_filter(tsvector,_char) tsvector", (a, _) -> filtered(a));
    registry.strict(
        "tsvector_to_array(tsvector) text[]",
        (a, _) -> ArrayValue.of(SqlType.TEXT, Each.map(vector(a, 0).lexemes(), Lexeme::word)));
    registry.strict("array_to_tsvector(text[]) tsvector", (a, _) -> ofWords(array(a, 0)));
    registry.rows(
        "unnest(tsvector) record",
        (a, _) -> vector(a, 0).lexemes().stream().map(VectorFunctions::row).iterator());
    registerQueries(registry);
    QueryingFunctions.register(registry);
  }

  private static void registerQueries(FunctionRegistry registry) {
    join(registry, "&&", "tsquery_and", Operator.AND);
    join(registry, "||", "tsquery_or", Operator.OR);
    join(registry, "<->", "tsquery_phrase", Operator.PHRASE);
    registry.strict(
        "tsquery_phrase(tsquery,tsquery,int4) tsquery",
        (a, _) ->
            TsQuery.join(
                    Operator.PHRASE, query(a, 0), query(a, 1), QuerySyntax.distance(integer(a, 2)))
                .datum());
    for (String name : List.of("!!", "tsquery_not")) {
      registry.strict(name + "(tsquery) tsquery", (a, _) -> TsQuery.not(query(a, 0)).datum());
    }
    registry.strict(
        "@>(tsquery,tsquery) bool", (a, _) -> words(query(a, 0)).containsAll(words(query(a, 1))));
    registry.strict(
        "<@(tsquery,tsquery) bool", (a, _) -> words(query(a, 1)).containsAll(words(query(a, 0))));
    registry.strict("numnode(tsquery) int4", (a, _) -> (long) query(a, 0).nodes().size());
    registry.strict(
        "querytree(tsquery) text",
        (a, _) -> {
          String tree = TsQueryType.text(QueryRewrites.indexable(query(a, 0)));
          return tree.isEmpty() && !(query(a, 0) instanceof TsQuery.Empty) ? "T" : tree;
        });
    registry.strict(
        "ts_rewrite(tsquery,tsquery,tsquery) tsquery",
        (a, _) -> QueryRewrites.rewrite(query(a, 0), query(a, 1), query(a, 2)).datum());
  }

  private static void join(
      FunctionRegistry registry, String symbol, String function, Operator operator) {
    int distance = operator == Operator.PHRASE ? 1 : 0;
    for (String name : List.of(symbol, function)) {
      registry.strict(
          name + "(tsquery,tsquery) tsquery",
          (a, _) -> TsQuery.join(operator, query(a, 0), query(a, 1), distance).datum());
    }
  }

  private static Set<String> words(TsQuery query) {
    return new HashSet<>(Each.map(query.terms(), TsQuery.Term::word));
  }

  private static byte[] changed(@Nullable Object[] a, UnaryOperator<Stream<Lexeme>> change) {
    return new TsVector(change.apply(vector(a, 0).lexemes().stream()).toList()).datum();
  }

  private static int weight(@Nullable Object letter) {
    if (!(letter instanceof String text)) {
      throw new SqlException(SqlState.NULL_VALUE_NOT_ALLOWED, "weight array may not contain nulls");
    }
    int weight = text.isEmpty() ? -1 : LexemeScanner.weight(text.charAt(0));
    if (weight < 0) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "unrecognized weight: \"" + text + "\"");
    }
    return weight;
  }

  private static byte[] weighted(@Nullable Object[] a, Predicate<String> chosen) {
    int weight = weight(a[1]);
    return changed(
        a,
        all ->
            all.map(it ->
                chosen.test(it.word())
                    ? new Lexeme(
                        it.word(), Each.map(it.positions(), at -> new Position(at.place(), weight)))
                    : it));
  }

  private static byte[] filtered(@Nullable Object[] a) {
    BitSet weights = new BitSet();
    array(a, 1).values().forEach(it -> weights.set(weight(it)));
    return changed(
        a,
        all ->
            all.map(it ->
                    new Lexeme(
                        it.word(),
                        it.positions().stream().filter(at -> weights.get(at.weight())).toList()))
                .filter(it -> !it.positions().isEmpty()));
  }

  private static byte[] ofWords(ArrayValue words) {
    TsVector.Builder vector = new TsVector.Builder();
    for (Object each : words.values()) {
      if (!(each instanceof String word)) {
        throw new SqlException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "lexeme array may not contain nulls");
      }
      if (word.isEmpty()) {
        throw new SqlException(new SqlState("2200F"), "lexeme array may not contain empty strings");
      }
      vector.add(LexemeScanner.checked(word), List.of());
    }
    return vector.build().datum();
  }

  private static RecordValue row(Lexeme lexeme) {
    List<Position> all = lexeme.positions();
    return new RecordValue(
        List.of(SqlType.TEXT, SqlType.array(SqlType.INT2), SqlType.array(SqlType.TEXT)),
        Arrays.asList(
            lexeme.word(),
            all.isEmpty()
                ? null
                : ArrayValue.of(SqlType.INT2, Each.map(all, it -> (long) it.place())),
            all.isEmpty()
                ? null
                : ArrayValue.of(
                    SqlType.TEXT,
                    Each.map(all, it -> String.valueOf("DCBA".charAt(it.weight()))))));
  }
}
