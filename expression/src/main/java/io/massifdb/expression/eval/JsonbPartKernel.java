package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.json.JsonbReader;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `->`, `->>`, `#>`, `#>>` and `jsonb_extract_path` with constant steps. It copies the part out of
/// the stored bytes.
final class JsonbPartKernel extends CompiledExpression {
  /// One path step: the key to use on an object and the index to use on an array, each null if it
  /// does not apply.
  private record Step(byte @Nullable [] key, @Nullable Integer index) {
    int from(JsonbReader reader, int value) {
      if (reader.isArray(value)) {
        return index == null ? JsonbReader.ABSENT : reader.element(value, index);
      }
      if (key != null) {
        return reader.field(value, key);
      }
      // PostgreSQL stores a scalar as an array of one element, and `->` with a number shows it.
      boolean takesScalar = index != null && (index == 0 || index == -1);
      return takesScalar && !reader.isObject(value) ? value : JsonbReader.ABSENT;
    }
  }

  private final CompiledExpression document;
  private final List<Step> steps;

  private JsonbPartKernel(SqlType type, CompiledExpression document, List<Step> steps) {
    super(type);
    this.document = document;
    this.steps = steps;
  }

  /// Returns null if this kernel does not handle the call.
  static @Nullable CompiledExpression find(Expression.Call call, CompiledExpression document) {
    List<Step> steps = Kernels.isBuiltInOn(call, TypeKind.JSONB) ? steps(call) : null;
    if (steps == null) {
      return null;
    }
    // Merging a chain such as `-> 'a' ->> 'b'` avoids copying intermediate values.
    if (document instanceof JsonbPartKernel outer) {
      steps.addAll(0, outer.steps);
      return new JsonbPartKernel(call.type(), outer.document, steps);
    }
    return new JsonbPartKernel(call.type(), document, steps);
  }

  private static @Nullable List<Step> steps(Expression.Call call) {
    List<@Nullable Object> given = new ArrayList<>();
    call.arguments().stream().skip(1).forEach(step -> given.add(Kernels.constant(step)));
    return switch (call.function().name()) {
      case "->", "->>" ->
          switch (given.getFirst()) {
            case String key -> new ArrayList<>(List.of(new Step(JsonbReader.spelled(key), null)));
            case Long index -> new ArrayList<>(List.of(new Step(null, index.intValue())));
            case null, default -> null;
          };
      case "#>", "#>>" -> given.getFirst() instanceof ArrayValue path ? path(path.values()) : null;
      case "jsonb_extract_path", "jsonb_extract_path_text" -> path(given);
      default -> null;
    };
  }

  private static @Nullable List<Step> path(List<@Nullable Object> names) {
    List<Step> steps = new ArrayList<>();
    for (Object step : names) {
      if (!(step instanceof String name)) {
        return null;
      }
      steps.add(new Step(JsonbReader.spelled(name), JsonbReader.index(name)));
    }
    return steps;
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    BytesVector documents = (BytesVector) document.evaluate(rows, context);
    BytesVector result = (BytesVector) rows.result(type());
    byte[] data = documents.data();
    JsonbReader reader = new JsonbReader(data);
    boolean asText = type().kind() != TypeKind.JSONB;
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      int part =
          documents.isNull(row)
              ? JsonbReader.ABSENT
              : follow(reader, reader.open(documents.start(row), documents.end(row)));
      if (part == JsonbReader.ABSENT || (asText && reader.isNull(part))) {
        result.setNull(row);
        continue;
      }
      int end = reader.end(part);
      if (!asText || !reader.isString(part)) {
        result.setBytes(row, data, part, end);
      } else if (reader.hasEscapes(part, end)) {
        result.set(row, reader.parse(part));
      } else {
        result.setBytes(row, data, part + 1, end - 1);
      }
    }
    return result;
  }

  private int follow(JsonbReader reader, int root) {
    int part = root;
    for (int i = 0; i < steps.size() && part != JsonbReader.ABSENT; i++) {
      part = steps.get(i).from(reader, part);
    }
    return part;
  }
}
