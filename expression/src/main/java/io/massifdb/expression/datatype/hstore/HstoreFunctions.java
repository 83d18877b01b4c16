package io.massifdb.expression.datatype.hstore;

import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.bytes;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.datatype.pairs.Hstore;
import io.massifdb.expression.eval.DomainChecks;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The functions and operators of `hstore`.
public final class HstoreFunctions {
  private HstoreFunctions() {}

  public static void register(FunctionRegistry registry) {
    registerConstructors(registry);
    registerTests(registry);
    registerChanges(registry);
    registerParts(registry);
    for (String suffix : List.of("", "_loose")) {
      boolean loose = !suffix.isEmpty();
      registry.strict(
          "hstore_to_json" + suffix + "(hstore) json", (a, _) -> Hstore.json(bytes(a, 0), loose));
      registry.strict(
          "hstore_to_jsonb" + suffix + "(hstore) jsonb",
          (a, _) -> JsonText.canonical(Hstore.json(bytes(a, 0), loose)));
    }
  }

  private static void both(
      FunctionRegistry registry, String operator, String name, String rest, Function.Scalar code) {
    registry.strict(operator + rest, code);
    registry.strict(name + rest, code);
  }

  private static Map<String, @Nullable String> pairs(@Nullable Object[] a, int index) {
    return a[index] == null ? new HashMap<>() : Hstore.of(bytes(a, index));
  }

  /// Returns the pair of the first argument whose key is the second argument.
  private static Map<String, @Nullable String> pair(@Nullable Object[] a) {
    return Hstore.partOf(bytes(a, 0), text(a, 1));
  }

  private static List<@Nullable Object> keys(@Nullable Object[] a) {
    return array(a, 1).values();
  }

  private static byte[] changed(
      @Nullable Object[] a, Consumer<Map<String, @Nullable String>> change) {
    Map<String, @Nullable String> pairs = pairs(a, 0);
    change.accept(pairs);
    return Hstore.datum(pairs);
  }

  private static void registerConstructors(FunctionRegistry registry) {
    registry.lax(
        "hstore(text,text) hstore",
        (a, _) ->
            a[0] == null
                ? null
                : Hstore.datum(
                    Collections.<String, @Nullable String>singletonMap(text(a, 0), (String) a[1])));
    registry.strict("hstore(text[]) hstore", (a, _) -> Hstore.ofArray(array(a, 0)));
    registry.lax(
        "hstore(text[],text[]) hstore",
        (a, _) -> a[0] == null ? null : zipped(array(a, 0), (ArrayValue) a[1]));
    registry.lax("hstore(record) hstore", (a, site) -> ofRecord((RecordValue) a[0], site));
    for (String name : List.of("#=", "populate_record")) {
      registry.lax(name + "(anyelement,hstore) anyelement", HstoreFunctions::populated);
    }
  }

  private static byte[] zipped(ArrayValue keys, @Nullable ArrayValue values) {
    if (keys.dimensions().size() > 1
        || (values != null && !values.dimensions().equals(keys.dimensions()))) {
      throw new SqlException(SqlState.ARRAY_SUBSCRIPT_ERROR, "arrays must have same bounds");
    }
    Map<String, @Nullable String> pairs = new HashMap<>();
    for (int i = 0; i < keys.size(); i++) {
      Hstore.add(pairs, keys.values().get(i), values == null ? null : values.values().get(i));
    }
    return Hstore.datum(pairs);
  }

  private static byte[] ofRecord(@Nullable RecordValue record, Function.CallSite site) {
    RowType row = site.arguments().getFirst().row();
    Map<String, @Nullable String> pairs = new HashMap<>();
    int width = record != null ? record.values().size() : row != null ? row.fields().size() : 0;
    for (int i = 0; i < width; i++) {
      Object value = record == null ? null : record.values().get(i);
      Hstore.add(
          pairs,
          row == null ? "f" + (i + 1) : row.fields().get(i).name(),
          record == null || value == null
              ? null
              : TextFormat.format(value, record.types().get(i), site.context()));
    }
    return Hstore.datum(pairs);
  }

  private static @Nullable Object populated(@Nullable Object[] a, Function.CallSite site) {
    RowType row = site.arguments().getFirst().row();
    if (row == null) {
      throw new SqlException(SqlState.DATATYPE_MISMATCH, "first argument must be a rowtype");
    }
    if (a[1] == null) {
      return a[0];
    }
    Map<String, @Nullable String> pairs = pairs(a, 1);
    List<@Nullable Object> values = new ArrayList<>();
    for (RowType.Field field : row.fields()) {
      String text = pairs.get(field.name());
      if (pairs.containsKey(field.name())) {
        values.add(text == null ? null : TextParser.parse(text, field.type(), site.context()));
        DomainChecks.of(field.type()).check(values.getLast(), site.context());
      } else {
        values.add(a[0] instanceof RecordValue old ? old.values().get(values.size()) : null);
      }
    }
    RecordValue result = new RecordValue(row.types(), values);
    if (site.arguments().getFirst().domain() != null) {
      DomainChecks.of(site.arguments().getFirst()).check(result, site.context());
    }
    return result;
  }

  private static void registerTests(FunctionRegistry registry) {
    both(registry, "?", "exist", "(hstore,text) bool", (a, _) -> pair(a).containsKey(text(a, 1)));
    both(
        registry,
        "?|",
        "exists_any",
        "(hstore,text[]) bool",
        (a, _) -> keys(a).stream().anyMatch(pairs(a, 0)::containsKey));
    both(
        registry,
        "?&",
        "exists_all",
        "(hstore,text[]) bool",
        (a, _) -> keys(a).stream().filter(Objects::nonNull).allMatch(pairs(a, 0)::containsKey));
    both(
        registry,
        "@>",
        "hs_contains",
        "(hstore,hstore) bool",
        (a, _) -> pairs(a, 0).entrySet().containsAll(pairs(a, 1).entrySet()));
    both(
        registry,
        "<@",
        "hs_contained",
        "(hstore,hstore) bool",
        (a, _) -> pairs(a, 1).entrySet().containsAll(pairs(a, 0).entrySet()));
    both(
        registry,
        "isdefined",
        "defined",
        "(hstore,text) bool",
        (a, _) -> pair(a).get(text(a, 1)) != null);
  }

  private static void registerChanges(FunctionRegistry registry) {
    both(
        registry,
        "||",
        "hs_concat",
        "(hstore,hstore) hstore",
        (a, _) -> changed(a, it -> it.putAll(pairs(a, 1))));
    both(
        registry,
        "-",
        "delete",
        "(hstore,text) hstore",
        (a, _) -> changed(a, it -> it.remove(text(a, 1))));
    both(
        registry,
        "-",
        "delete",
        "(hstore,text[]) hstore",
        (a, _) -> changed(a, it -> it.keySet().removeAll(new HashSet<>(keys(a)))));
    both(
        registry,
        "-",
        "delete",
        "(hstore,hstore) hstore",
        (a, _) -> changed(a, it -> it.entrySet().removeAll(pairs(a, 1).entrySet())));
    registry.strict(
        "slice(hstore,text[]) hstore",
        (a, _) -> changed(a, it -> it.keySet().retainAll(new HashSet<>(keys(a)))));
    // What an assignment to a subscript calls.
    registry.lax(
        "hstore_set(hstore,text,text) hstore",
        (a, _) -> {
          if (a[1] == null) {
            throw new SqlException(
                SqlState.NULL_VALUE_NOT_ALLOWED, "hstore subscript in assignment must not be null");
          }
          return changed(a, it -> it.put(text(a, 1), (String) a[2]));
        });
  }

  private static void registerParts(FunctionRegistry registry) {
    both(registry, "->", "fetchval", "(hstore,text) text", (a, _) -> pair(a).get(text(a, 1)));
    both(
        registry,
        "->",
        "slice_array",
        "(hstore,text[]) text[]",
        (a, _) -> {
          Map<String, @Nullable String> pairs = pairs(a, 0);
          List<@Nullable Object> values = new ArrayList<>();
          keys(a).forEach(key -> values.add(pairs.get(key)));
          return new ArrayValue(
              SqlType.TEXT, values, array(a, 1).dimensions(), array(a, 1).lowerBounds());
        });
    registry.strict(
        "akeys(hstore) text[]",
        (a, _) -> ArrayValue.of(SqlType.TEXT, List.copyOf(pairs(a, 0).keySet())));
    registry.strict(
        "avals(hstore) text[]",
        (a, _) ->
            ArrayValue.of(SqlType.TEXT, new ArrayList<@Nullable Object>(pairs(a, 0).values())));
    registry.rows("skeys(hstore) text", (a, _) -> pairs(a, 0).keySet().iterator());
    registry.rows("svals(hstore) text", (a, _) -> pairs(a, 0).values().iterator());
    registry.rows(
        "each(hstore) record",
        (a, _) ->
            pairs(a, 0).entrySet().stream()
                .map(it ->
                    new RecordValue(
                        List.of(SqlType.TEXT, SqlType.TEXT),
                        Arrays.asList(it.getKey(), it.getValue())))
                .iterator());
    both(
        registry,
        "%%",
        "hstore_to_array",
        "(hstore) text[]",
        (a, _) -> ArrayValue.of(SqlType.TEXT, inTurn(a)));
    both(
        registry,
        "%#",
        "hstore_to_matrix",
        "(hstore) text[]",
        (a, _) -> {
          List<@Nullable Object> all = inTurn(a);
          return all.isEmpty()
              ? ArrayValue.of(SqlType.TEXT, all)
              : new ArrayValue(SqlType.TEXT, all, List.of(all.size() / 2, 2), List.of(1, 1));
        });
  }

  private static List<@Nullable Object> inTurn(@Nullable Object[] a) {
    List<@Nullable Object> all = new ArrayList<>();
    pairs(a, 0)
        .forEach((key, value) -> {
          all.add(key);
          all.add(value);
        });
    return all;
  }
}
