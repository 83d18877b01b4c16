package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.CanonicalText;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Normalizes constants as an index's definition stores them, so that ON CONFLICT can find the
/// index.
///
/// A plan serves sessions in any time zone. So a timestamp without a zone maps to the nearest one
/// seen before, if some zone makes them equal. Pass the indexes' constants first.
final class IndexConstants {
  private static final long ZONE_OFFSET_MAX = TimeUnit.HOURS.toMicros(16);

  private final Map<Long, String> moments = new TreeMap<>();

  String spelled(String text, SqlType type) {
    String value = CanonicalText.withoutSession(text, type);
    if (type.kind() != TypeKind.TIMESTAMPTZ) {
      return value;
    }
    long moment = (Long) TextParser.parse(value, type, EvaluationContext.NONE);
    if (value.equals(CanonicalText.of(value, type, EvaluationContext.NONE))) {
      moments.put(moment, value);
      return value;
    }
    return moments.entrySet().stream()
        .filter(it -> distance(it.getKey(), moment) <= ZONE_OFFSET_MAX)
        .min(Comparator.comparingDouble(it -> distance(it.getKey(), moment)))
        .map(Map.Entry::getValue)
        .orElse(value);
  }

  private static double distance(long first, long second) {
    return Math.abs((double) first - (double) second);
  }
}
