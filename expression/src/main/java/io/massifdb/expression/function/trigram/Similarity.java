package io.massifdb.expression.function.trigram;

import io.massifdb.expression.call.EvaluationContext;
import java.util.Locale;
import java.util.Objects;

/// The three measures of `pg_trgm`, each with its function, its operators and its threshold.

public enum Similarity {
  SIMILARITY("0.3", "%", "%", "<->", "<->"),
  WORD_SIMILARITY("0.6", "<%", "%>", "<<->", "<->>"),
  STRICT_WORD_SIMILARITY("0.5", "<<%", "%>>", "<<<->", "<->>>");

  private final String defaultThreshold;
  final String test;
  final String reversedTest;
  final String distance;
  final String reversedDistance;

  Similarity(
      String defaultThreshold,
      String test,
      String reversedTest,
      String distance,
      String reversedDistance) {
    this.defaultThreshold = defaultThreshold;
    this.test = test;
    this.reversedTest = reversedTest;
    this.distance = distance;
    this.reversedDistance = reversedDistance;
  }

  String function() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String setting() {
    return "pg_trgm." + function() + "_threshold";
  }

  public String defaultThreshold() {
    return defaultThreshold;
  }

  double threshold(EvaluationContext context) {
    return Double.parseDouble(
        Objects.requireNonNullElse(context.setting(setting()), defaultThreshold));
  }

  float of(String first, String second) {
    return this == SIMILARITY
        ? Trigrams.of(first).similarity(Trigrams.of(second))
        : Trigrams.of(first).wordSimilarity(Trigrams.of(second), this == STRICT_WORD_SIMILARITY);
  }
}
