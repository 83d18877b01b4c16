package io.massifdb.planner.access;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.index.TableRead;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.SpanTemplate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/// The first key columns of an index for which a read has values. It ranks the indexes of a table
/// without statistics.
///
/// The estimates take each equality for equally selective, but the schema says more. A key has
/// further columns because its first ones repeat: `UNIQUE (tenant, login)` has many logins for a
/// tenant. An index on `mail` alone was made because a mail address finds few rows. So the prefix
/// of a wider key gives way to it.
///
/// @param columns the ordinals of the columns that have values
/// @param selective those of them that may have many different values
/// @param prefix whether they only begin a wider key, whose next column the read does not narrow
public record FixedKey(
    IndexLayout index, Set<Integer> columns, Set<Integer> selective, boolean prefix) {

  /// For a lookup that has a value for each of the first `keys` columns.
  public static FixedKey of(TableRead read, IndexLayout index, int keys) {
    return of(read, index, keys, _ -> true, /* bounded= */ false);
  }

  public static FixedKey of(TableRead read, IndexLayout index, SpanTemplate spans) {
    int keys = 0;
    while (hasValues(spans, keys)) {
      keys++;
    }
    int next = keys;
    boolean bounded =
        Each.all(
            spans.branches(),
            branch ->
                next < branch.size()
                    && !(branch.get(next) instanceof ColumnSpan.Range range
                        && (range.lower() == null || range.upper() == null)));
    return of(read, index, keys, spans::excludesNull, bounded);
  }

  private static boolean hasValues(SpanTemplate spans, int place) {
    return Each.all(
        spans.branches(),
        branch ->
            place < branch.size()
                && !(branch.get(place) instanceof ColumnSpan.Range)
                && !(branch.get(place) instanceof ColumnSpan.Each));
  }

  private static FixedKey of(
      TableRead read, IndexLayout index, int keys, IntPredicate excludesNull, boolean bounded) {
    List<Integer> ordinals = index.keyOrdinals();
    Set<Integer> columns = new HashSet<>();
    Set<Integer> selective = new HashSet<>();
    int first = HashShards.of(index, read.generated()) == null ? 0 : 1;
    for (int place = first; place < keys; place++) {
      columns.add(ordinals.get(place));
      TypeKind kind = index.keyColumns().get(place).type().kind();
      if (excludesNull.test(place) && kind != TypeKind.BOOLEAN && kind != TypeKind.ENUM) {
        selective.add(ordinals.get(place));
      }
    }
    // The keys of an index that is not unique end in the primary key, which does not make it wider.
    List<Integer> rest = ordinals.subList(keys, ordinals.size());
    boolean whole =
        index.unique() ? rest.isEmpty() : read.table().primary().keyOrdinals().containsAll(rest);
    boolean prefix = !whole || (!index.unique() && beginUniqueKey(read.table(), columns));
    return new FixedKey(index, columns, selective, prefix && !bounded);
  }

  /// An index on the tenant alone finds the same rows as the prefix of `UNIQUE (tenant, login)`.
  private static boolean beginUniqueKey(TableLayout table, Set<Integer> columns) {
    Predicate<IndexLayout> isBegun =
        it ->
            it.unique()
                && it.keyOrdinals().size() > columns.size()
                && columns.containsAll(it.keyOrdinals().subList(0, columns.size()));
    return isBegun.test(table.primary()) || Each.any(table.secondaries(), isBegun);
  }

  /// Returns the paths without those that give way to another, in their order. At least one stays.
  public static <T> List<T> preferred(
      List<T> paths, Function<T, FixedKey> keyOf, CardinalityEstimator estimator) {
    if (paths.size() < 2) {
      return paths;
    }
    List<FixedKey> keys = Each.map(paths, keyOf);
    List<T> kept = new ArrayList<>(paths.size());
    for (int i = 0; i < paths.size(); i++) {
      FixedKey key = keys.get(i);
      if (!Each.any(keys, other -> key.givesWayTo(other, estimator))) {
        kept.add(paths.get(i));
      }
    }
    return kept;
  }

  public boolean givesWayTo(FixedKey other, CardinalityEstimator estimator) {
    return prefix
        && !columns.isEmpty()
        && index.condition() < 0
        && !columns.containsAll(other.selective)
        && (!other.prefix || other.columns.containsAll(columns))
        && estimator.keyColumn(index, 0) == null
        && estimator.keyColumn(other.index, 0) == null;
  }
}
