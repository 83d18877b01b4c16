package io.massifdb.expression.json;

import io.massifdb.expression.datetime.DatePattern;
import io.massifdb.expression.json.JsonPath.Node;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.admission.Work;
import java.util.List;
import java.util.Map;

/// Decides by PostgreSQL's rules whether a path may read the session's time zone: it converts
/// between the types of time, or compares times of which only one may have a zone.
public final class JsonPathMutability {
  /// What is known about the items of a part of the path.
  private enum Items {
    NO_TIMES,
    LOCAL,
    ZONED,
    LOCAL_OR_ZONED
  }

  private final boolean strict;
  private final Map<String, TypeKind> variables;
  private boolean mutable;

  private JsonPathMutability(boolean strict, Map<String, TypeKind> variables) {
    this.strict = strict;
    this.variables = variables;
  }

  public static boolean isMutable(JsonPath path, Map<String, TypeKind> variables) {
    JsonPathMutability walk = new JsonPathMutability(path.strict(), variables);
    var _ = walk.items(path.root(), Items.NO_TIMES);
    return walk.mutable;
  }

  /// @param current what `@` gives
  private Items items(Node node, Items current) {
    Work.checkpoint();
    if (node instanceof JsonPath.Filter(Node of, Node condition)) {
      Items filtered = items(of, current);
      var _ = items(condition, filtered);
      return filtered;
    }
    List<Items> operands = JsonPath.operands(node).stream().map(it -> items(it, current)).toList();
    mutable |=
        node instanceof JsonPath.Method method
            ? JsonDateTime.METHODS.containsKey(method.name())
            : node instanceof JsonPath.Comparison && needZone(operands.get(0), operands.get(1));
    return switch (node) {
      case JsonPath.Item(boolean inner) when inner -> current;
      case JsonPath.Variable(String name) -> ofType(variables.getOrDefault(name, TypeKind.UNKNOWN));
      case JsonPath.Elements _ when !strict -> operands.getFirst();
      case JsonPath.Descendants levels when levels.from() == 0 -> operands.getFirst();
      case JsonPath.DateTime(Node _, String template) ->
          template == null
              ? Items.LOCAL_OR_ZONED
              : JsonDateTime.isZoned(DatePattern.parseStandard(template))
                  ? Items.ZONED
                  : Items.LOCAL;
      default -> Items.NO_TIMES;
    };
  }

  private static boolean needZone(Items left, Items right) {
    return left != Items.NO_TIMES
        && right != Items.NO_TIMES
        && (left != right || left == Items.LOCAL_OR_ZONED);
  }

  private static Items ofType(TypeKind kind) {
    return switch (kind) {
      case DATE, TIME, TIMESTAMP -> Items.LOCAL;
      case TIMETZ, TIMESTAMPTZ -> Items.ZONED;
      default -> Items.NO_TIMES;
    };
  }
}
