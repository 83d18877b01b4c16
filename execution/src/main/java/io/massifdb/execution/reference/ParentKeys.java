package io.massifdb.execution.reference;

import static java.util.Objects.requireNonNull;

import io.massifdb.execution.operator.Expressions;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.planner.plan.Parents;
import io.massifdb.planner.plan.PartitionedKey;
import io.massifdb.planner.plan.ReferenceCheck;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// Computes the keys that a foreign key looks up in the referenced index.
public final class ParentKeys {
  private ParentKeys() {}

  /// The keys that the rows refer to, in order, each with the first such row.
  public static Map<Key, Integer> of(
      ReferenceCheck check, Batch rows, IntPredicate unchanged, EvaluationContext evaluation) {
    return of(check, rows, unchanged, evaluation, _ -> {});
  }

  /// @param hopeless receives the rows whose reference cannot equal any value of the referenced
  ///   type
  public static Map<Key, Integer> of(
      ReferenceCheck check,
      Batch rows,
      IntPredicate unchanged,
      EvaluationContext evaluation,
      IntConsumer hopeless) {
    Vector[] values = new Expressions(check.values()).evaluate(rows, evaluation);
    Map<Key, Integer> wanted = new TreeMap<>();
    for (int i = 0; i < rows.size(); i++) {
      if (!unchanged.test(i) && nulls(check, rows, i) == 0) {
        List<@Nullable Object> key = valuesOf(values, rows.row(i));
        if (key.contains(null)) {
          hopeless.accept(i);
        } else {
          wanted.putIfAbsent(check.keyOf(key), i);
        }
      }
    }
    return wanted;
  }

  /// @param wanted what [#of] has returned for these rows
  public static Parents parents(
      ReferenceCheck check, Batch rows, Map<Key, Integer> wanted, EvaluationContext evaluation) {
    List<Key> keys = List.copyOf(wanted.keySet());
    if (!check.locksRowsApart()) {
      return new Parents(keys, null);
    }
    Vector[] values = new Expressions(check.values()).evaluate(rows, evaluation);
    Map<Key, List<@Nullable Object>> referenced = new HashMap<>();
    wanted.forEach((key, row) -> referenced.put(key, valuesOf(values, rows.row(row))));
    return new Parents(
        keys, entry -> check.rowKeyOf(requireNonNull(referenced.get(entry.key())), entry));
  }

  /// The partitions in which the keys of the rows belong, each with the first such row, in the
  /// order of those rows. Empty unless the referenced table is partitioned.
  public static Map<Long, Integer> partitions(
      ReferenceCheck check, Batch rows, IntPredicate unchanged, EvaluationContext evaluation) {
    PartitionedKey partitions = check.partitions();
    if (partitions == null) {
      return Map.of();
    }
    Vector[] values = new Expressions(check.values()).evaluate(rows, evaluation);
    Map<Long, Integer> found = new LinkedHashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      if (!unchanged.test(i)) {
        List<@Nullable Object> key = valuesOf(values, rows.row(i));
        if (!key.contains(null)) {
          found.putIfAbsent(partitions.tableOf(key), i);
        }
      }
    }
    return Collections.unmodifiableMap(found);
  }

  private static List<@Nullable Object> valuesOf(Vector[] values, int row) {
    List<@Nullable Object> key = new ArrayList<>();
    for (Vector value : values) {
      key.add(value.get(row));
    }
    return key;
  }

  /// Counts the NULLs in the referencing columns of a row.
  public static int nulls(ReferenceCheck check, Batch rows, int row) {
    int nulls = 0;
    for (int ordinal : check.columns()) {
      nulls += rows.column(ordinal).isNull(rows.row(row)) ? 1 : 0;
    }
    return nulls;
  }
}
