package io.massifdb.expression.function.json;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.json.JsonPathParser;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Numeric;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The index terms of jsonb. Each scalar gives one term, prefixed by a hash of the keys that lead
/// to it. Arrays do not affect the hash, so the terms serve both containment and lax paths.
///
/// @param withKeys whether the strings that `?` finds are terms too, as in `jsonb_ops`
public record JsonTerms(boolean withKeys) implements TermScheme {
  /// The offset and the prime of FNV-1a.
  static final long ROOT = 0xcbf29ce484222325L;

  private static final long PRIME = 0x100000001b3L;

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    Object document = JsonText.stored((String) value);
    scalars(document, ROOT, terms);
    if (withKeys) {
      Iterable<?> names =
          switch (document) {
            case Map<?, ?> object -> object.keySet();
            case List<?> array -> array;
            default -> List.of(document);
          };
      for (Object name : names) {
        if (name instanceof String key) {
          terms.accept(keyTerm(key));
        }
      }
    }
  }

  private static void scalars(Object item, long path, Consumer<byte[]> terms) {
    switch (item) {
      case Map<?, ?> object ->
          object.forEach((key, field) -> scalars(field, below(path, (String) key), terms));
      case List<?> array -> array.forEach(element -> scalars(element, path, terms));
      default -> terms.accept(scalarTerm(path, item));
    }
  }

  /// Extends the hash of a path by one key.
  static long below(long path, String key) {
    long hash = path;
    for (int i = 0; i < key.length(); i++) {
      hash = (hash ^ key.charAt(i)) * PRIME;
    }
    return hash * PRIME;
  }

  static byte[] scalarTerm(long path, Object scalar) {
    String text =
        switch (scalar) {
          case String string -> '"' + string;
          case Numeric number -> number.value().stripTrailingZeros().toString();
          default -> JsonText.write(scalar);
        };
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return ByteBuffer.allocate(1 + Long.BYTES + bytes.length)
        .put((byte) 'v')
        .putLong(path)
        .put(bytes)
        .array();
  }

  private static byte[] keyTerm(String key) {
    return ('k' + key).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public boolean supports(Operator operator) {
    return switch (operator.nameWithColumnFirst()) {
      case "@>", "@?", "@@" -> true;
      case "?", "?|", "?&" -> withKeys;
      default -> false;
    };
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    return switch (operator.nameWithColumnFirst()) {
      case "@>" -> containing(JsonText.parse((String) operand));
      case "@?" -> JsonPathTerms.exists(JsonPathParser.parse((String) operand));
      case "@@" -> JsonPathTerms.holds(JsonPathParser.parse((String) operand));
      case "?" -> TermQuery.term(keyTerm((String) operand));
      case "?|" -> TermQuery.or(keys(((ArrayValue) operand).values()));
      default -> TermQuery.and(keys(((ArrayValue) operand).values()));
    };
  }

  private TermQuery containing(Object part) {
    List<TermQuery> needed = new ArrayList<>();
    scalars(part, ROOT, term -> needed.add(TermQuery.term(term)));
    boolean onlyKeys = needed.isEmpty() && withKeys;
    return TermQuery.and(
        onlyKeys && part instanceof Map<?, ?> object ? keys(object.keySet()) : needed);
  }

  private static List<TermQuery> keys(Iterable<? extends @Nullable Object> names) {
    List<TermQuery> queries = new ArrayList<>();
    for (Object name : names) {
      if (name instanceof String key) {
        queries.add(TermQuery.term(keyTerm(key)));
      }
    }
    return queries;
  }
}
