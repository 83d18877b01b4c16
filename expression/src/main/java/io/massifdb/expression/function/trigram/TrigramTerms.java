package io.massifdb.expression.function.trigram;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Indexes a text by its trigrams, for similarity, LIKE, equality and regular expressions.
public final class TrigramTerms implements TermScheme {
  private TrigramTerms() {}

  public static List<OperatorClass> classes() {
    Predicate<SqlType> texts =
        it ->
            it.kind() == TypeKind.TEXT
                || it.kind() == TypeKind.VARCHAR
                || it.kind() == TypeKind.CITEXT;
    return Each.map(
        List.of("gin", "gist"),
        method ->
            new OperatorClass(
                method + "_trgm_ops", method, false, "pg_trgm", "text", texts, new TrigramTerms()));
  }

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    for (int trigram : Trigrams.of((String) value).distinct()) {
      terms.accept(Trigrams.bytes(trigram));
    }
  }

  @Override
  public boolean supports(Operator operator) {
    return switch (operator.nameWithColumnFirst()) {
      // Under a nondeterministic collation, a matching text may have other trigrams.
      case "=", "~~" -> !operator.operand().isNondeterministic();
      case "%", "%>", "%>>", "~~*", "~", "~*" -> true;
      default -> false;
    };
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    String text = (String) operand;
    return switch (operator.nameWithColumnFirst()) {
      case "%" -> similar(text, Similarity.SIMILARITY.threshold(context));
      case "%>" -> similar(text, Similarity.WORD_SIMILARITY.threshold(context));
      case "%>>" -> similar(text, Similarity.STRICT_WORD_SIMILARITY.threshold(context));
      case "=" -> containing(' ' + text + ' ');
      case "~~", "~~*" -> like(text);
      default -> RegexLiterals.query(text, TrigramTerms::containing);
    };
  }

  /// No measure exceeds the share of the text's trigrams that the other has.
  private static TermQuery similar(String text, double threshold) {
    List<TermQuery> terms =
        IntStream.of(Trigrams.of(text).distinct())
            .mapToObj(it -> TermQuery.term(Trigrams.bytes(it)))
            .toList();
    int needed = 1;
    while (needed <= terms.size() && (float) needed / terms.size() < threshold) {
      needed++;
    }
    return threshold <= 0 ? TermQuery.ALL : TermQuery.atLeast(needed, terms);
  }

  private static TermQuery like(String pattern) {
    List<TermQuery> parts = new ArrayList<>();
    StringBuilder literal = new StringBuilder(" ");
    for (int i = 0; i < pattern.length(); i++) {
      char next = pattern.charAt(i);
      if (next == '%' || next == '_') {
        parts.add(containing(literal.toString()));
        literal.setLength(0);
      } else {
        literal.append(next == '\\' && i + 1 < pattern.length() ? pattern.charAt(++i) : next);
      }
    }
    parts.add(containing(literal + " "));
    return TermQuery.and(parts);
  }

  /// Requires the trigrams of any text that contains this piece. Words may continue past either end
  /// of it.
  private static TermQuery containing(String piece) {
    int[] points =
        Texts.lower(piece).codePoints().map(it -> Trigrams.isOfWord(it) ? it : ' ').toArray();
    List<TermQuery> terms = new ArrayList<>();
    for (int i = 1; i < points.length; i++) {
      boolean afterBlank = points[i - 1] == ' ';
      if (afterBlank ? points[i] != ' ' : i > 1) {
        terms.add(
            TermQuery.term(
                Trigrams.bytes(
                    Trigrams.pack(afterBlank ? ' ' : points[i - 2], points[i - 1], points[i]))));
      }
    }
    return TermQuery.and(terms);
  }
}
