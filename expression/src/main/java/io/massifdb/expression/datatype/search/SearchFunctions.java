package io.massifdb.expression.datatype.search;

import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.TsQuery;
import io.massifdb.expression.search.TsQuery.Operator;
import io.massifdb.expression.search.TsQuery.Term;
import io.massifdb.expression.search.TsVector;
import io.massifdb.expression.search.Unaccent;
import io.massifdb.expression.value.ArrayValue;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The functions of text search that read documents and queries, rank them and show headlines.
public final class SearchFunctions {
  /// A function whose configuration has been taken from its arguments or from the session.
  private interface Configured {
    @Nullable Object call(Configuration configuration, @Nullable Object[] rest);
  }

  private SearchFunctions() {}

  public static void registerUnaccent(FunctionRegistry registry) {
    registry.strict("unaccent(text) text", (a, _) -> Unaccent.of(text(a, 0))).with(Flag.STABLE);
    registry
        .strict(
            "unaccent(regdictionary,text) text",
            (a, site) ->
                Objects.requireNonNullElse(
                    Configurations.dictionary(integer(a, 0), site.context()).lexize(text(a, 1)),
                    text(a, 1)))
        .with(Flag.STABLE);
  }

  public static void register(FunctionRegistry registry) {
    registerParsing(registry);
    registerMatching(registry);
    registerRanks(registry);
    registerHeadlines(registry);
    VectorFunctions.register(registry);
    DebugFunctions.register(registry);
  }

  /// Whether the function takes its configuration, or its threshold, from the session.
  public static boolean readsSession(Function function) {
    return function.isStable()
        && function.isGatewayOnly()
        && (function.isOperator() || function.name().matches(".*to_ts(vector|query)|ts_headline"));
  }

  /// Registers it with and without a configuration as its first argument.
  private static void configured(FunctionRegistry registry, String signature, Configured function) {
    registry.strict(
        signature.replace("(", "(regconfig,"),
        (a, site) ->
            function.call(
                Configurations.of(integer(a, 0), site.context()),
                Arrays.copyOfRange(a, 1, a.length)));
    ofSession(registry, signature, function);
  }

  private static void ofSession(FunctionRegistry registry, String signature, Configured function) {
    registry
        .strict(signature, (a, site) -> function.call(Configurations.current(site.context()), a))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
  }

  static TsVector vector(@Nullable Object[] a, int index) {
    return TsVector.of(bytes(a, index));
  }

  static TsQuery query(@Nullable Object[] a, int index) {
    return TsQuery.of(bytes(a, index));
  }

  private static TsQuery plain(Configuration configuration, String text, Operator operator) {
    return configuration.query(new Term(text, 0, false), operator);
  }

  private static UnaryOperator<TsQuery> phrases(Configuration configuration) {
    return term -> configuration.query((Term) term, Operator.PHRASE);
  }

  private static void registerParsing(FunctionRegistry registry) {
    configured(
        registry, "to_tsvector(text) tsvector", (c, a) -> c.vector(List.of(text(a, 0))).datum());
    for (String json : List.of("json", "jsonb")) {
      configured(
          registry,
          "to_tsvector(" + json + ") tsvector",
          (c, a) -> c.vector(JsonTexts.of(text(a, 0), Set.of("string"))).datum());
      configured(
          registry,
          json + "_to_tsvector(" + json + ",jsonb) tsvector",
          (c, a) -> c.vector(JsonTexts.of(text(a, 0), JsonTexts.kinds(text(a, 1)))).datum());
    }
    configured(
        registry,
        "to_tsquery(text) tsquery",
        (c, a) -> QuerySyntax.parse(text(a, 0), phrases(c)).datum());
    configured(
        registry,
        "websearch_to_tsquery(text) tsquery",
        (c, a) -> QuerySyntax.parseWeb(text(a, 0), phrases(c)).datum());
    configured(
        registry,
        "plainto_tsquery(text) tsquery",
        (c, a) -> plain(c, text(a, 0), Operator.AND).datum());
    configured(
        registry,
        "phraseto_tsquery(text) tsquery",
        (c, a) -> plain(c, text(a, 0), Operator.PHRASE).datum());
    ofSession(registry, "get_current_ts_config() regconfig", (c, _) -> c.oid());
  }

  private static boolean matches(byte[] vector, TsQuery query) {
    return Matching.matches(TsVector.partOf(vector, query), query);
  }

  private static void registerMatching(FunctionRegistry registry) {
    for (String name : List.of("@@", "@@@", "ts_match_vq")) {
      registry.strict(
          name + "(tsvector,tsquery) bool", (a, _) -> matches(bytes(a, 0), query(a, 1)));
    }
    for (String name : List.of("@@", "@@@", "ts_match_qv")) {
      registry.strict(
          name + "(tsquery,tsvector) bool", (a, _) -> matches(bytes(a, 1), query(a, 0)));
    }
    ofSession(
        registry,
        "@@(text,tsquery) bool",
        (c, a) -> Matching.matches(c.vector(List.of(text(a, 0))), query(a, 1)));
    ofSession(
        registry,
        "@@(text,text) bool",
        (c, a) ->
            Matching.matches(c.vector(List.of(text(a, 0))), plain(c, text(a, 1), Operator.AND)));
  }

  private static void registerRanks(FunctionRegistry registry) {
    for (String weights : List.of("", "float4[],")) {
      for (String normalization : List.of("", ",int4")) {
        String rest = "(" + weights + "tsvector,tsquery" + normalization + ") float4";
        registry.strict("ts_rank" + rest, (a, _) -> (double) ranking(a).byFrequency());
        registry.strict("ts_rank_cd" + rest, (a, _) -> (double) ranking(a).byCovers());
      }
    }
  }

  private static Ranking ranking(@Nullable Object[] a) {
    ArrayValue weights = a[0] instanceof ArrayValue given ? given : null;
    int at = weights == null ? 0 : 1;
    return new Ranking(
        weights, vector(a, at), query(a, at + 1), a.length > at + 2 ? small(a, at + 2) : 0);
  }

  private static void registerHeadlines(FunctionRegistry registry) {
    for (String rest : List.of(",tsquery) ", ",tsquery,text) ")) {
      configured(
          registry,
          "ts_headline(text" + rest + "text",
          (c, a) -> headlines(c, a).apply(text(a, 0)));
      configured(
          registry,
          "ts_headline(json" + rest + "json",
          (c, a) -> JsonTexts.withStrings(text(a, 0), headlines(c, a)));
      configured(
          registry,
          "ts_headline(jsonb" + rest + "jsonb",
          (c, a) -> JsonText.canonical(JsonTexts.withStrings(text(a, 0), headlines(c, a))));
    }
  }

  private static UnaryOperator<String> headlines(
      Configuration configuration, @Nullable Object[] a) {
    TsQuery query = query(a, 1);
    HeadlineOptions options = HeadlineOptions.parse(a.length > 2 ? text(a, 2) : "");
    return document -> Headline.of(configuration, document, query, options);
  }
}
