package io.massifdb.expression.datatype.ltree;

import static io.massifdb.expression.datatype.ltree.LtreeType.labels;
import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.kvapi.admission.Work;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The functions and operators of `ltree`.
public final class LtreeFunctions {
  private static final int ANCESTOR_ARGUMENTS_MAX = 8;

  private LtreeFunctions() {}

  public static void register(FunctionRegistry registry) {
    test(registry, "@>", "<@", "ltree", (path, other) -> isAncestor(path, (String) other));
    test(registry, "<@", "@>", "ltree", (path, other) -> isAncestor((String) other, path));
    test(registry, "~", "~", "lquery", LtreeFunctions::matches);
    test(
        registry,
        "@",
        "@",
        "ltxtquery",
        (path, query) -> LabelQuery.parse((String) query).matches(labels(path)));
    test(
        registry,
        "?",
        "?",
        "lquery[]",
        (path, all) -> Each.any(elements(all), it -> matches(path, it)));
    for (String operands : List.of("ltree,ltree", "ltree,text", "text,ltree")) {
      registry.strict(
          "||(" + operands + ") ltree",
          (a, site) ->
              LtreeType.path(
                  path(a, 0, site)
                      + (text(a, 0).isEmpty() || text(a, 1).isEmpty() ? "" : ".")
                      + path(a, 1, site)));
    }
    registry.strict("nlevel(ltree) int4", (a, _) -> (long) labels(text(a, 0)).size());
    registry.strict("text2ltree(text) ltree", (a, site) -> path(a, 0, site));
    registry.strict("ltree2text(ltree) text", (a, _) -> LtreeType.swapHyphens(text(a, 0)));
    registry.strict(
        "subltree(ltree,int4,int4) ltree",
        (a, _) -> part(labels(text(a, 0)), integer(a, 1), integer(a, 2)));
    for (String more : List.of("", ",int4")) {
      registry.strict("subpath(ltree,int4" + more + ") ltree", (a, _) -> subpath(a));
      registry.strict("index(ltree,ltree" + more + ") int4", (a, _) -> index(a));
    }
    registry.strict("lca(ltree[]) ltree", (a, _) -> commonAncestor(elements(array(a, 0))));
    for (int count = 2; count <= ANCESTOR_ARGUMENTS_MAX; count++) {
      registry.strict(
          "lca(ltree" + ",ltree".repeat(count - 1) + ") ltree",
          (a, _) ->
              commonAncestor(IntStream.range(0, a.length).mapToObj(i -> text(a, i)).toList()));
    }
  }

  /// Returns an argument that is a path or a text as a path.
  private static String path(@Nullable Object[] a, int index, Function.CallSite site) {
    return site.arguments().get(index).kind() == TypeKind.LTREE
        ? text(a, index)
        : LtreeType.path(LtreeType.swapHyphens(text(a, index)));
  }

  /// Registers a test of a path in both directions, for arrays of paths too, and the operator that
  /// gives an array's first path that passes it.
  private static void test(
      FunctionRegistry registry,
      String symbol,
      String mirrored,
      String operand,
      BiPredicate<String, Object> test) {
    for (String paths : List.of("ltree", "ltree[]")) {
      registry.strict(
          symbol + "(" + paths + "," + operand + ") bool", (a, _) -> first(a, 0, test) != null);
      if (!paths.equals(operand)) {
        registry.strict(
            mirrored + "(" + operand + "," + paths + ") bool", (a, _) -> first(a, 1, test) != null);
      }
    }
    if (!symbol.equals("?")) {
      registry.strict(
          "?" + symbol + "(ltree[]," + operand + ") ltree", (a, _) -> first(a, 0, test));
    }
  }

  private static @Nullable String first(
      @Nullable Object[] a, int paths, BiPredicate<String, Object> test) {
    return elements(Arguments.value(a, paths)).stream()
        .filter(it -> test.test(it, Arguments.value(a, 1 - paths)))
        .findFirst()
        .orElse(null);
  }

  /// Returns the elements of an array, or a non-array value as a list of one.
  static List<String> elements(Object value) {
    if (!(value instanceof ArrayValue array)) {
      return List.of((String) value);
    }
    if (array.values().contains(null)) {
      throw new SqlException(SqlState.NULL_VALUE_NOT_ALLOWED, "array must not contain nulls");
    }
    return array.values().stream().map(String::valueOf).toList();
  }

  private static boolean matches(String path, Object pattern) {
    return PathPattern.parse((String) pattern).matches(labels(path));
  }

  private static boolean isAncestor(String above, String below) {
    Work.checkpoint();
    return above.isEmpty() || (below + '.').startsWith(above + '.');
  }

  private static String part(List<String> labels, long from, long to) {
    if (from < 0 || from >= labels.size() || from > to) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "invalid positions");
    }
    return String.join(".", labels.subList((int) from, (int) Math.min(to, labels.size())));
  }

  private static String subpath(@Nullable Object[] a) {
    List<String> labels = labels(text(a, 0));
    long from = integer(a, 1);
    // PostgreSQL counts from the end up to two times.
    for (int turn = 0; turn < 2 && from < 0; turn++) {
      from += labels.size();
    }
    long length = a.length > 2 ? integer(a, 2) : labels.size();
    return part(labels, from, length < 0 ? labels.size() + length : from + length);
  }

  private static long index(@Nullable Object[] a) {
    List<String> labels = labels(text(a, 0));
    long offset = a.length > 2 ? integer(a, 2) : 0;
    int from = Math.clamp(offset < 0 ? labels.size() + offset : offset, 0, labels.size());
    List<String> wanted = labels(text(a, 1));
    for (int at = from; !wanted.isEmpty() && at + wanted.size() <= labels.size(); at++) {
      Work.checkpoint();
      if (labels.subList(at, at + wanted.size()).equals(wanted)) {
        return at;
      }
    }
    return -1;
  }

  /// Returns the longest path that is a proper ancestor of all the paths.
  private static @Nullable String commonAncestor(List<String> paths) {
    if (paths.isEmpty() || paths.contains("")) {
      return null;
    }
    List<String> first = labels(paths.getFirst());
    int shared = first.size();
    for (String path : paths) {
      Work.checkpoint();
      List<String> labels = labels(path);
      int same = 0;
      while (same < Math.min(shared, labels.size() - 1)
          && labels.get(same).equals(first.get(same))) {
        same++;
      }
      shared = same;
    }
    return String.join(".", first.subList(0, shared));
  }
}
