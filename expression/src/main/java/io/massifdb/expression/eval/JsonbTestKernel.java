package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.json.JsonPath;
import io.massifdb.expression.json.JsonPathParser;
import io.massifdb.expression.json.JsonPathSteps;
import io.massifdb.expression.json.JsonbReader;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Tests the stored bytes of jsonb against a constant: `@>`, `<@`, `?`, `?|`, `?&`, and the
/// conditions with a path of SQL/JSON.
final class JsonbTestKernel extends CompiledExpression {
  /// The answer for one document; null for unknown.
  private interface Test {
    @Nullable Boolean of(JsonbReader reader, int root);
  }

  private final CompiledExpression document;

  /// Each batch gets a test of its own, because a test may hold a reader.
  private final Function<EvaluationContext, Test> tests;

  private JsonbTestKernel(CompiledExpression document, Function<EvaluationContext, Test> tests) {
    super(SqlType.BOOLEAN);
    this.document = document;
    this.tests = tests;
  }

  /// Returns null if this kernel does not handle the call.
  static @Nullable CompiledExpression find(Expression.Call call, CompiledExpression document) {
    if (!Kernels.isBuiltInOn(call, TypeKind.JSONB)) {
      return null;
    }
    Function<EvaluationContext, Test> tests =
        switch (Kernels.constant(call.arguments().get(1))) {
          case String text -> ofText(call.function().name(), text);
          case ArrayValue keys -> ofKeys(call.function().name(), keys);
          case null, default -> null;
        };
    return tests == null ? null : new JsonbTestKernel(document, tests);
  }

  private static @Nullable Function<EvaluationContext, Test> ofText(String name, String text) {
    return switch (name) {
      case "@>", "jsonb_contains" -> containment(text, /* isPart= */ true);
      case "<@", "jsonb_contained" -> containment(text, /* isPart= */ false);
      case "?", "jsonb_exists" -> keys(List.of(text), /* all= */ true);
      case "@?", "jsonb_path_exists" -> {
        JsonPath path = JsonPathParser.parse(text);
        boolean silent = name.equals("@?");
        yield context ->
            (reader, root) -> new JsonPathSteps(path, reader, root, context).exists(silent);
      }
      case "@@", "jsonb_path_match" -> {
        JsonPath path = JsonPathParser.parse(text);
        boolean silent = name.equals("@@");
        yield context ->
            (reader, root) -> new JsonPathSteps(path, reader, root, context).match(silent);
      }
      default -> null;
    };
  }

  private static @Nullable Function<EvaluationContext, Test> ofKeys(String name, ArrayValue keys) {
    return switch (name) {
      case "?|", "jsonb_exists_any" -> keys(keys.values(), /* all= */ false);
      case "?&", "jsonb_exists_all" -> keys(keys.values(), /* all= */ true);
      default -> null;
    };
  }

  private static Function<EvaluationContext, Test> containment(String constant, boolean isPart) {
    byte[] bytes = constant.getBytes(StandardCharsets.UTF_8);
    return _ -> {
      JsonbReader other = new JsonbReader(bytes);
      int given = other.open(0, bytes.length);
      return isPart
          ? (reader, root) -> reader.contains(root, other, given)
          : (reader, root) -> other.contains(given, reader, root);
    };
  }

  /// A key that is NULL does not count.
  private static Function<EvaluationContext, Test> keys(
      List<? extends @Nullable Object> keys, boolean all) {
    List<byte[]> spelled = new ArrayList<>();
    for (Object key : keys) {
      if (key instanceof String text) {
        Headroom.requireNext(spelled.size());
        spelled.add(JsonbReader.spelled(text));
      }
    }
    return _ ->
        (reader, root) -> {
          for (byte[] key : spelled) {
            if (reader.has(root, key) != all) {
              return !all;
            }
          }
          return all;
        };
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    BytesVector documents = (BytesVector) document.evaluate(rows, context);
    LongVector result = (LongVector) rows.result(type());
    JsonbReader reader = new JsonbReader(documents.data());
    Test test = tests.apply(context);
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      Boolean truth =
          documents.isNull(row)
              ? null
              : test.of(reader, reader.open(documents.start(row), documents.end(row)));
      if (truth == null) {
        result.setNull(row);
      } else {
        result.setBoolean(row, truth);
      }
    }
    return result;
  }
}
