package io.massifdb.expression.json;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datetime.DatePattern;
import io.massifdb.expression.json.JsonPath.Node;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.regex.RegexSearch;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.value.NumericArithmetic;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Follows a path through one document.
public final class JsonPathSteps {
  private static final SqlState MEMBER_NOT_FOUND = new SqlState("2203A");
  private static final SqlState ARRAY_NOT_FOUND = new SqlState("22039");
  private static final SqlState NUMBER_NOT_FOUND = new SqlState("2203B");
  private static final SqlState OBJECT_NOT_FOUND = new SqlState("2203C");
  private static final SqlState INVALID_SUBSCRIPT = new SqlState("22033");
  private static final SqlState SINGLETON_REQUIRED = new SqlState("22038");
  private static final SqlState NON_NUMERIC = new SqlState("22036");

  private interface Sink {
    /// Returns whether the search goes on.
    boolean take(Object item);
  }

  private final Node root;
  private final Object document;
  private final Map<?, ?> variables;
  private final boolean lax;
  private final EvaluationContext context;
  private final LongLoop loop = new LongLoop();
  private long objects;
  private boolean lenient;
  private boolean usesZone;

  /// Whether an error that the document causes is being silenced.
  private boolean silenced;

  /// Set by an error in the path itself, which nothing silences.
  private boolean invalid;

  public JsonPathSteps(
      JsonPath path, Object document, Map<?, ?> variables, EvaluationContext context) {
    this.context = context;
    this.root = path.root();
    this.document = document;
    this.variables = variables;
    this.lax = !path.strict();
    this.lenient = lax;
  }

  /// Follows the path through stored bytes, which it parses only as far as it needs them.
  public JsonPathSteps(JsonPath path, JsonbReader reader, int root, EvaluationContext context) {
    this(path, reader.parseLazily(root), Map.of(), context);
  }

  /// Makes a document of a jsonb value, whose objects are parsed only as far as a path reads them.
  public static Object lazily(String jsonb) {
    byte[] bytes = jsonb.getBytes(StandardCharsets.UTF_8);
    JsonbReader reader = new JsonbReader(bytes);
    return reader.parseLazily(reader.open(0, bytes.length));
  }

  /// Lets the path compare times with and without a zone, by the zone of the session.
  public JsonPathSteps usingZone(boolean uses) {
    usesZone = uses;
    return this;
  }

  /// The items that the path selects, times as [JsonDateTime]; null after a silenced error.
  public @Nullable List<Object> selected(boolean silent) {
    return silent ? silently(() -> items(root, document, null)) : items(root, document, null);
  }

  /// The items that the path selects. A condition gives one: its truth value, or JSON's null. A
  /// silenced error ends the search, and the items before it are the result.
  public List<Object> found(boolean silent) {
    List<Object> found = new ArrayList<>();
    run(() -> visit(root, document, null, found::add), silent);
    found.replaceAll(item -> item instanceof JsonDateTime time ? time.toString() : item);
    return found;
  }

  /// `jsonb_path_exists`.
  public @Nullable Boolean exists(boolean silent) {
    return run(() -> exists(root, document, null), silent);
  }

  private @Nullable Boolean run(Supplier<Boolean> search, boolean silent) {
    return silent ? silently(search) : search.get();
  }

  /// `jsonb_path_match`.
  public @Nullable Boolean match(boolean silent) {
    List<Object> items = found(silent);
    if (items.size() == 1 && items.getFirst() instanceof Boolean truth) {
      return truth;
    }
    if (items.size() == 1 && items.getFirst() instanceof JsonText.Null) {
      return null;
    }
    if (silent) {
      return null;
    }
    throw new SqlException(SINGLETON_REQUIRED, "single boolean result is expected");
  }

  /// A lax path stops at its first item. A strict path is evaluated fully, so that later errors are
  /// raised.
  private boolean exists(Node node, Object current, @Nullable Integer last) {
    return lax ? !visit(node, current, last, _ -> false) : !items(node, current, last).isEmpty();
  }

  private List<Object> items(Node node, Object current, @Nullable Integer last) {
    List<Object> found = new ArrayList<>();
    visit(node, current, last, found::add);
    return found;
  }

  /// Takes each item through all further steps before it looks for the next, as PostgreSQL does.
  ///
  /// @param current what `@` means
  /// @param last what `last` means in the subscript that is computed, null outside of one
  /// @return false if the sink has ended the search
  private boolean visit(Node node, Object current, @Nullable Integer last, Sink sink) {
    loop.turn();
    return switch (node) {
      case JsonPath.Item(boolean inner) -> sink.take(inner ? current : document);
      case JsonPath.Variable(String name) -> sink.take(variable(name));
      case JsonPath.Literal(Object value) -> sink.take(value);
      case JsonPath.Last _ -> sink.take(Numeric.of(Objects.requireNonNull(last).longValue()));
      case JsonPath.Member(Node of, String key) ->
          visit(of, current, last, unwrapping(item -> members(item, key, sink)));
      case JsonPath.Descendants levels ->
          visit(levels.of(), current, last, item -> descend(item, 0, levels, lenient(sink)));
      case JsonPath.Elements(Node of, List<JsonPath.Range> ranges) ->
          visit(of, current, last, item -> elements(item, ranges, current, sink));
      case JsonPath.Filter(Node of, Node condition) ->
          visit(
              of,
              current,
              last,
              unwrapping(
                  item -> !Boolean.TRUE.equals(truth(condition, item, last)) || sink.take(item)));
      case JsonPath.Method method -> visit(method.of(), current, last, applying(method, sink));
      case JsonPath.DateTime(Node of, String template) ->
          visit(of, current, last, unwrapping(item -> sink.take(dateTime(item, template))));
      case JsonPath.Arithmetic(char symbol, Node left, Node right) ->
          sink.take(
              calculated(
                  symbol,
                  number(items(left, current, last), symbol),
                  number(items(right, current, last), symbol)));
      case JsonPath.Signed(char sign, Node operand) ->
          each(unwrapped(items(operand, current, last)), item -> sink.take(signed(sign, item)));
      case JsonPath.Comparison _,
          JsonPath.Both _,
          JsonPath.Either _,
          JsonPath.Not _,
          JsonPath.IsUnknown _,
          JsonPath.Exists _,
          JsonPath.LikeRegex _,
          JsonPath.StartsWith _ -> {
        Boolean truth = truth(node, current, last);
        yield sink.take(truth == null ? JsonText.parse("null") : truth);
      }
    };
  }

  private boolean each(Collection<?> items, Sink sink) {
    for (Object item : items) {
      loop.turn();
      if (!sink.take(Objects.requireNonNull(item))) {
        return false;
      }
    }
    return true;
  }

  /// In a lax path the sink gets the elements of an array in its place.
  private Sink unwrapping(Sink sink) {
    return item -> (lax && item instanceof List<?> list) ? each(list, sink) : sink.take(item);
  }

  /// Behind `.**` even a strict path passes over items of another structure.
  private Sink lenient(Sink sink) {
    return item -> {
      boolean before = lenient;
      lenient = true;
      try {
        return sink.take(item);
      } finally {
        lenient = before;
      }
    };
  }

  /// Fails, or passes over an item whose structure does not fit the step.
  private boolean mismatch(SqlState state, String message) {
    if (!lenient) {
      throw new SqlException(state, message);
    }
    return true;
  }

  private Object variable(String name) {
    Object value = variables.get(name);
    if (value == null) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "could not find jsonpath variable \"" + name + "\"");
    }
    return value;
  }

  private List<Object> unwrapped(List<Object> items) {
    List<Object> all = new ArrayList<>();
    each(items, unwrapping(all::add));
    return all;
  }

  private boolean descend(Object item, int depth, JsonPath.Descendants levels, Sink sink) {
    Collection<?> parts =
        item instanceof Map<?, ?> object
            ? object.values()
            : item instanceof List<?> list ? list : null;
    boolean selected =
        depth >= levels.from()
            || (levels.from() == JsonPath.Descendants.LAST && parts == null && depth > 0);
    // As in PostgreSQL, a silenced error for the outermost item does not hide its parts.
    boolean overlooks = depth == 0 && parts != null && silenced;
    boolean goesOn =
        !selected
            || (overlooks
                ? !Boolean.FALSE.equals(silently(() -> sink.take(item)))
                : sink.take(item));
    if (!goesOn) {
      return false;
    }
    return parts == null
        || depth >= levels.until()
        || each(parts, part -> descend(part, depth + 1, levels, sink));
  }

  private boolean members(Object item, @Nullable String key, Sink sink) {
    if (!(item instanceof Map<?, ?> object)) {
      return key == null
          ? mismatch(
              OBJECT_NOT_FOUND,
              "jsonpath wildcard member accessor can only be applied to an object")
          : mismatch(MEMBER_NOT_FOUND, "jsonpath member accessor can only be applied to an object");
    }
    if (key == null) {
      return each(object.values(), sink);
    }
    Object value = object.get(key);
    return value != null
        ? sink.take(value)
        : lenient || mismatch(MEMBER_NOT_FOUND, "JSON object does not contain key \"" + key + "\"");
  }

  private boolean elements(Object item, List<JsonPath.Range> ranges, Object current, Sink sink) {
    if (!lax && !(item instanceof List<?>)) {
      return mismatch(
          ARRAY_NOT_FOUND,
          ranges.isEmpty()
              ? "jsonpath wildcard array accessor can only be applied to an array"
              : "jsonpath array accessor can only be applied to an array");
    }
    List<?> list = item instanceof List<?> array ? array : List.of(item);
    if (ranges.isEmpty()) {
      return each(list, sink);
    }
    for (JsonPath.Range range : ranges) {
      int from = subscript(range.from(), current, list.size() - 1);
      Node until = range.to();
      int to = until == null ? from : subscript(until, current, list.size() - 1);
      if (!lenient && (from < 0 || from > to || to >= list.size())) {
        throw new SqlException(INVALID_SUBSCRIPT, "jsonpath array subscript is out of bounds");
      }
      int first = Math.max(from, 0);
      int end = Math.min(to, list.size() - 1) + 1;
      if (first < end && !each(list.subList(first, end), sink)) {
        return false;
      }
    }
    return true;
  }

  private int subscript(Node node, Object current, int last) {
    List<Object> items = items(node, current, last);
    if (items.size() != 1 || !(items.getFirst() instanceof Numeric number)) {
      throw new SqlException(
          INVALID_SUBSCRIPT, "jsonpath array subscript is not a single numeric value");
    }
    BigInteger whole = number.value().toBigInteger();
    if (whole.bitLength() >= Integer.SIZE) {
      throw new SqlException(INVALID_SUBSCRIPT, "jsonpath array subscript is out of integer range");
    }
    return whole.intValue();
  }

  // ---- numbers

  private Numeric number(List<Object> items, char symbol) {
    List<Object> values = unwrapped(items);
    if (values.size() != 1 || !(values.getFirst() instanceof Numeric number)) {
      throw new SqlException(
          SINGLETON_REQUIRED,
          "operand of jsonpath operator " + symbol + " is not a single numeric value");
    }
    return number;
  }

  private static Numeric calculated(char symbol, Numeric left, Numeric right) {
    return switch (symbol) {
      case '+' -> NumericArithmetic.add(left, right);
      case '-' -> NumericArithmetic.subtract(left, right);
      case '*' -> NumericArithmetic.multiply(left, right);
      case '/' -> NumericArithmetic.divide(left, right);
      default -> NumericArithmetic.remainder(left, right);
    };
  }

  private static Numeric signed(char sign, Object item) {
    if (!(item instanceof Numeric number)) {
      throw new SqlException(
          NUMBER_NOT_FOUND,
          "operand of unary jsonpath operator " + sign + " is not a numeric value");
    }
    return sign == '-' ? NumericArithmetic.negate(number) : number;
  }

  private Sink applying(JsonPath.Method method, Sink sink) {
    return switch (method.name()) {
      case "type" ->
          item ->
              sink.take(
                  item instanceof JsonDateTime time
                      ? time.kind().sqlName()
                      : JsonText.typeName(item));
      case "size" -> item -> size(item, sink);
      case "keyvalue" -> unwrapping(item -> each(pairs(item), sink));
      default -> unwrapping(item -> sink.take(converted(item, method)));
    };
  }

  private Object converted(Object item, JsonPath.Method method) {
    String name = method.name();
    boolean timed = JsonDateTime.METHODS.containsKey(name);
    List<Integer> modifiers = new ArrayList<>();
    for (Numeric modifier : method.modifiers()) {
      BigInteger whole = modifier.value().toBigInteger();
      if (whole.bitLength() >= Integer.SIZE) {
        throw new SqlException(
            timed ? JsonDateTime.INVALID_ARGUMENT : NON_NUMERIC,
            "%s of jsonpath item method .%s() is out of range for type integer"
                .formatted(
                    timed ? "time precision" : modifiers.isEmpty() ? "precision" : "scale", name));
      }
      modifiers.add(whole.intValue());
    }
    if (timed) {
      return JsonDateTime.parse(string(item, name), name, modifiers, usesZone ? context : null);
    }
    JsonPathMethods.requireValid(modifiers);
    return JsonPathMethods.apply(name, modifiers, item);
  }

  private boolean size(Object item, Sink sink) {
    if (item instanceof List<?> list) {
      return sink.take(Numeric.of((long) list.size()));
    }
    return lax
        ? sink.take(Numeric.of(1L))
        : mismatch(ARRAY_NOT_FOUND, "jsonpath item method .size() can only be applied to an array");
  }

  /// The pairs of one object have the same id.
  private List<Object> pairs(Object item) {
    if (!(item instanceof Map<?, ?> object)) {
      throw new SqlException(
          OBJECT_NOT_FOUND, "jsonpath item method .keyvalue() can only be applied to an object");
    }
    Numeric id = Numeric.of(objects++);
    List<Object> pairs = new ArrayList<>();
    object.forEach((key, value) -> {
      Map<String, Object> pair = JsonText.newObject();
      pair.putAll(
          Map.of(
              "id",
              id,
              "key",
              Objects.requireNonNull(key),
              "value",
              Objects.requireNonNull(value)));
      pairs.add(pair);
    });
    return pairs;
  }

  // ---- times

  private static String string(Object item, String method) {
    if (item instanceof String text) {
      return text;
    }
    throw new SqlException(
        JsonDateTime.INVALID_ARGUMENT,
        "jsonpath item method ." + method + "() can only be applied to a string");
  }

  private JsonDateTime dateTime(Object item, @Nullable String template) {
    String text = string(item, "datetime");
    if (template == null) {
      return JsonDateTime.parse(text);
    }
    invalid = true;
    List<DatePattern> patterns = DatePattern.parseStandard(template);
    invalid = false;
    try {
      return JsonDateTime.parse(text, patterns);
    } catch (SqlException e) {
      // PostgreSQL also silences the error about a field that only to_char knows.
      throw silenced && e.state().equals(SqlState.FEATURE_NOT_SUPPORTED)
          ? new SqlException(JsonDateTime.INVALID_ARGUMENT, "unsupported formatting field")
          : e;
    }
  }

  // ---- truth

  private @Nullable Boolean truth(Node node, Object current, @Nullable Integer last) {
    return switch (node) {
      case JsonPath.Both(Node left, Node right) -> {
        Boolean a = truth(left, current, last);
        Boolean b = Boolean.FALSE.equals(a) ? Boolean.FALSE : truth(right, current, last);
        yield Boolean.FALSE.equals(b) ? Boolean.FALSE : a == null ? null : b;
      }
      case JsonPath.Either(Node left, Node right) -> {
        Boolean a = truth(left, current, last);
        Boolean b = Boolean.TRUE.equals(a) ? Boolean.TRUE : truth(right, current, last);
        yield Boolean.TRUE.equals(b) ? Boolean.TRUE : a == null ? null : b;
      }
      case JsonPath.Not(Node operand) -> {
        Boolean value = truth(operand, current, last);
        yield value == null ? null : (Boolean) !value;
      }
      case JsonPath.IsUnknown(Node operand) -> truth(operand, current, last) == null;
      case JsonPath.Exists(Node operand) -> silently(() -> exists(operand, current, last));
      case JsonPath.Comparison comparison -> compared(comparison, current, last);
      case JsonPath.LikeRegex like ->
          anyMatch(
              like.operand(),
              current,
              last,
              item ->
                  item instanceof String text
                      ? (Boolean)
                          new RegexSearch(text, like.pattern(), like.options(), context).exists()
                      : null);
      case JsonPath.StartsWith(Node operand, Node prefix) -> {
        List<Object> prefixes = items(prefix, current, last);
        yield anyMatch(
            operand,
            current,
            last,
            item ->
                (item instanceof String text && prefixes.getFirst() instanceof String start)
                    ? (Boolean) text.startsWith(start)
                    : null);
      }
      case JsonPath.Item _,
          JsonPath.Variable _,
          JsonPath.Literal _,
          JsonPath.Last _,
          JsonPath.Member _,
          JsonPath.Descendants _,
          JsonPath.Elements _,
          JsonPath.Filter _,
          JsonPath.Method _,
          JsonPath.DateTime _,
          JsonPath.Arithmetic _,
          JsonPath.Signed _ ->
          throw new AssertionError("no condition");
    };
  }

  /// Returns null after an error that the document causes, which makes a condition unknown.
  private <T> @Nullable T silently(Supplier<T> search) {
    boolean before = silenced;
    silenced = true;
    try {
      return search.get();
    } catch (SqlException e) {
      if (invalid || !e.state().code().startsWith("22")) {
        throw e;
      }
      return null;
    } finally {
      silenced = before;
    }
  }

  private interface Test {
    @Nullable Boolean of(Object item);
  }

  private @Nullable Boolean anyMatch(
      Node operand, Object current, @Nullable Integer last, Test test) {
    List<Object> items = silently(() -> items(operand, current, last));
    return items == null ? null : any(unwrapped(items), test);
  }

  /// Lax: a match decides; strict: an item that cannot be tested does.
  private @Nullable Boolean any(List<Object> items, Test test) {
    boolean found = false;
    boolean unknown = false;
    for (Object item : items) {
      Boolean result = test.of(item);
      found |= Boolean.TRUE.equals(result);
      unknown |= result == null;
      if (lax ? found : unknown) {
        break;
      }
    }
    return (unknown && !(lax && found)) ? null : (Boolean) found;
  }

  private @Nullable Boolean compared(
      JsonPath.Comparison comparison, Object current, @Nullable Integer last) {
    List<Object> rights = silently(() -> items(comparison.right(), current, last));
    if (rights == null) {
      return null;
    }
    List<Object> all = unwrapped(rights);
    return anyMatch(
        comparison.left(),
        current,
        last,
        left -> any(all, right -> compared(comparison.symbol(), left, right)));
  }

  private @Nullable Boolean compared(String symbol, Object left, Object right) {
    boolean leftNull = left instanceof JsonText.Null;
    boolean rightNull = right instanceof JsonText.Null;
    if (leftNull || rightNull) {
      boolean same = leftNull && rightNull;
      return switch (symbol) {
        case "==", "<=", ">=" -> same;
        case "!=" -> !same;
        default -> false;
      };
    }
    Integer order =
        switch (left) {
          case Numeric number when right instanceof Numeric other -> number.compareTo(other);
          case String text when right instanceof String other -> Texts.compareText(text, other);
          case Boolean truth when right instanceof Boolean other -> truth.compareTo(other);
          case JsonDateTime time when right instanceof JsonDateTime other ->
              time.order(other, usesZone ? context : null);
          default -> null;
        };
    if (order == null) {
      return null;
    }
    return switch (symbol) {
      case "==" -> order == 0;
      case "!=" -> order != 0;
      case "<" -> order < 0;
      case "<=" -> order <= 0;
      case ">" -> order > 0;
      default -> order >= 0;
    };
  }
}
