package io.massifdb.expression.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.search.TsQuery.Operator;
import io.massifdb.expression.search.TsQuery.Term;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A text search configuration: the dictionaries that are asked for each kind of token.
public record Configuration(long oid, String name, Map<TokenKind, List<Dictionary>> mapping) {

  /// The result of analyzing a token.
  ///
  /// @param lexeme empty for a stop word, which still takes a position
  public record Analysis(Dictionary dictionary, String lexeme) {}

  public List<Dictionary> dictionaries(TokenKind kind) {
    return mapping.getOrDefault(kind, List.of());
  }

  public boolean uses(Predicate<Dictionary> test) {
    return mapping.values().stream().flatMap(List::stream).anyMatch(test);
  }

  /// Returns a copy that uses the changed dictionary in place of its old version.
  public Configuration with(Dictionary changed) {
    Map<TokenKind, List<Dictionary>> next = new EnumMap<>(TokenKind.class);
    mapping.forEach((kind, all) ->
        next.put(kind, Each.map(all, it -> it.oid() == changed.oid() ? changed : it)));
    return new Configuration(oid, name, next);
  }

  /// Null for a token that is passed over.
  public @Nullable Analysis analyze(DocumentParser.Token token) {
    String text = token.text();
    if (text.length() > TsVector.WORD_BYTES_MAX / 3
        && text.getBytes(UTF_8).length > TsVector.WORD_BYTES_MAX) {
      return null;
    }
    for (Dictionary dictionary : dictionaries(token.kind())) {
      String lexeme = dictionary.lexize(text);
      if (lexeme != null && dictionary instanceof Dictionary.Unaccenting) {
        text = lexeme;
      } else if (lexeme != null) {
        return new Analysis(dictionary, lexeme);
      }
    }
    return null;
  }

  /// Hands on one lexeme for each position.
  private void lexemes(String text, Consumer<String> lexemes) {
    DocumentParser.parse(
        text,
        token -> {
          Analysis analysis = analyze(token);
          if (analysis != null) {
            lexemes.accept(analysis.lexeme());
          }
        });
  }

  /// Builds one vector from the texts, with a gap between them so that no phrase spans two.
  public TsVector vector(List<String> texts) {
    TsVector.Builder vector = new TsVector.Builder();
    int[] place = {0};
    for (String text : texts) {
      boolean[] any = {false};
      lexemes(
          text,
          lexeme -> {
            place[0]++;
            if (!lexeme.isEmpty()) {
              vector.add(lexeme, List.of(new TsVector.Position(place[0], 0)));
              any[0] = true;
            }
          });
      place[0] += any[0] ? 1 : 0;
    }
    return vector.build();
  }

  /// The lexemes of the term's text, each with its marks, joined by AND or as a phrase.
  public TsQuery query(Term written, Operator operator) {
    List<String> lexemes = new ArrayList<>();
    lexemes(written.word(), lexemes::add);
    TsQuery query = new TsQuery.Empty();
    int distance = 0;
    for (String lexeme : lexemes) {
      distance = operator == Operator.PHRASE ? Math.min(distance + 1, TsQuery.DISTANCE_MAX) : 0;
      if (!lexeme.isEmpty()) {
        query =
            TsQuery.join(
                operator, query, new Term(lexeme, written.weights(), written.prefix()), distance);
        distance = 0;
      }
    }
    return query;
  }
}
