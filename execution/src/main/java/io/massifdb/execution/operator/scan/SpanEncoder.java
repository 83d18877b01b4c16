package io.massifdb.execution.operator.scan;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.planner.plan.ColumnSpan;
import io.massifdb.planner.plan.SpanTemplate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Makes key spans from a template, once the parameters are known.
public final class SpanEncoder {
  /// A list of at most this many values is combined with one of any length, as tenants are with
  /// ids.
  private static final int FACTOR_MAX = 16;

  private final IndexLayout index;
  private final EvaluationContext context;

  public SpanEncoder(IndexLayout index, EvaluationContext context) {
    this.index = index;
    this.context = context;
  }

  /// The spans in key order, without overlap; empty when no row can match.
  public List<KeySpan> spans(SpanTemplate template) {
    if (template.isAll()) {
      return List.of(index.span());
    }
    if (isSingle(template)) {
      return Each.map(singleKey(template.branches().getFirst()), KeySpan::prefix);
    }
    List<KeySpan> spans = new ArrayList<>();
    template.branches().forEach(branch -> addSpans(branch, spans));
    spans.sort(Comparator.comparing(KeySpan::start));
    List<KeySpan> apart = new ArrayList<>(spans.size());
    for (KeySpan span : spans) {
      if (apart.isEmpty() || apart.getLast().end().compareTo(span.start()) < 0) {
        apart.add(span);
      } else if (!apart.getLast().contains(span)) {
        apart.add(new KeySpan(apart.removeLast().start(), span.end()));
      }
    }
    return Collections.unmodifiableList(apart);
  }

  private void addSpans(List<ColumnSpan> columns, List<KeySpan> spans) {
    boolean ranged = columns.getLast() instanceof ColumnSpan.Range;
    int pointColumns = ranged ? columns.size() - 1 : columns.size();
    for (List<@Nullable Object> prefix : combinations(columns.subList(0, pointColumns))) {
      KeySpan span =
          prefix.size() == pointColumns && columns.getLast() instanceof ColumnSpan.Range range
              ? rangeSpan(prefix, range)
              : pointSpan(prefix);
      if (span != null) {
        spans.add(span);
      }
    }
  }

  /// The keys in order; the template must bind every key column to points.
  public List<Key> keys(SpanTemplate template) {
    if (isSingle(template)) {
      return singleKey(template.branches().getFirst());
    }
    Set<Key> keys = new TreeSet<>();
    for (List<ColumnSpan> branch : template.branches()) {
      combinations(branch).forEach(values -> keys.add(index.keyOf(values)));
    }
    return List.copyOf(keys);
  }

  private static boolean isSingle(SpanTemplate template) {
    return template.branches().size() == 1
        && Each.all(
            template.branches().getFirst(),
            it -> it instanceof ColumnSpan.Points points && points.values().size() == 1);
  }

  /// Returns no key if a value cannot be represented in its column's type.
  private List<Key> singleKey(List<ColumnSpan> columns) {
    List<@Nullable Object> values = new ArrayList<>(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      Expression value = ((ColumnSpan.Points) columns.get(i)).values().getFirst();
      addExact(evaluate(value), value.type(), index.keyColumns().get(i).type(), values);
    }
    return values.size() == columns.size() ? List.of(index.keyOf(values)) : List.of();
  }

  /// The combinations lack the last columns if the branch is cut ([SpanTemplate#mayBeCut]).
  private List<List<@Nullable Object>> combinations(List<ColumnSpan> columns) {
    List<List<@Nullable Object>> found = new ArrayList<>();
    found.add(List.of());
    for (int i = 0; i < columns.size(); i++) {
      List<@Nullable Object> values = values(columns.get(i), index.keyColumns().get(i).type());
      if (SpanTemplate.mayBeCut(columns.subList(0, i + 1))) {
        found = found.stream().distinct().toList();
        values = values.stream().distinct().toList();
        if (Math.min(found.size(), values.size()) > FACTOR_MAX
            && (long) found.size() * values.size() > SpanTemplate.COMBINATIONS_MAX) {
          break;
        }
      }
      List<List<@Nullable Object>> longer = new ArrayList<>(found.size() * values.size());
      for (List<@Nullable Object> prefix : found) {
        for (Object value : values) {
          longer.add(with(prefix, value));
        }
      }
      found = longer;
    }
    return found;
  }

  private List<@Nullable Object> values(ColumnSpan span, SqlType type) {
    return switch (span) {
      case ColumnSpan.Points points -> {
        List<@Nullable Object> values = new ArrayList<>();
        for (Expression expression : points.values()) {
          addExact(evaluate(expression), expression.type(), type, values);
        }
        yield values;
      }
      case ColumnSpan.Elements elements -> {
        List<@Nullable Object> values = new ArrayList<>();
        if (evaluate(elements.array()) instanceof ArrayValue array) {
          for (Object value : array.values()) {
            addExact(value, array.element(), type, values);
          }
        }
        yield values;
      }
      case ColumnSpan.Null _ -> Arrays.asList(new @Nullable Object[] {null});
      case ColumnSpan.Range _, ColumnSpan.Each _ ->
          throw new AssertionError("no list of values: " + span);
    };
  }

  private static void addExact(
      @Nullable Object value, SqlType from, SqlType to, List<@Nullable Object> values) {
    if (value != null && SpanBound.of(value, from, to) instanceof SpanBound.Exact exact) {
      values.add(exact.value());
    }
  }

  private KeySpan pointSpan(List<@Nullable Object> values) {
    return KeySpan.prefix(encode(values));
  }

  /// Returns null if the range is empty.
  private @Nullable KeySpan rangeSpan(List<@Nullable Object> prefix, ColumnSpan.Range range) {
    KeyColumn column = index.keyColumns().get(prefix.size());
    Key all = encode(prefix);
    Key from = all;
    Key to = all.prefixEnd();
    Key nulls = encode(with(prefix, null));
    if (column.nullsFirst()) {
      from = nulls.prefixEnd();
    } else {
      to = nulls;
    }
    Limit lower = limit(range.lower(), range.lowerInclusive(), column.type(), true);
    Limit upper = limit(range.upper(), range.upperInclusive(), column.type(), false);
    if (lower.empty || upper.empty) {
      return null;
    }
    if (lower.value != null) {
      Key key = encode(with(prefix, lower.value));
      if (column.descending()) {
        to = lower.inclusive ? key.prefixEnd() : key;
      } else {
        from = lower.inclusive ? key : key.prefixEnd();
      }
    }
    if (upper.value != null) {
      Key key = encode(with(prefix, upper.value));
      if (column.descending()) {
        from = upper.inclusive ? key : key.prefixEnd();
      } else {
        to = upper.inclusive ? key.prefixEnd() : key;
      }
    }
    return from.compareTo(to) < 0 ? new KeySpan(from, to) : null;
  }

  /// A bound in terms of the column's type; without a value it is open.
  private record Limit(@Nullable Object value, boolean inclusive, boolean empty) {
    static final Limit OPEN = new Limit(null, false, false);
    static final Limit NOTHING = new Limit(null, false, true);
  }

  private Limit limit(
      @Nullable Expression bound, boolean inclusive, SqlType column, boolean lower) {
    if (bound == null) {
      return Limit.OPEN;
    }
    Object value = evaluate(bound);
    if (value == null) {
      return Limit.NOTHING;
    }
    return switch (SpanBound.of(value, bound.type(), column)) {
      case SpanBound.Exact exact -> new Limit(exact.value(), inclusive, false);
      case SpanBound.Above above -> new Limit(above.value(), !lower, false);
      case SpanBound.BelowAll _ -> lower ? Limit.OPEN : Limit.NOTHING;
      case SpanBound.AboveAll _ -> lower ? Limit.NOTHING : Limit.OPEN;
    };
  }

  private @Nullable Object evaluate(Expression expression) {
    return Evaluator.evaluateConstant(expression, context);
  }

  private Key encode(List<@Nullable Object> values) {
    if (values.isEmpty()) {
      return new Key(KeyCodec.indexPrefix(index.storageId(), index.indexId()));
    }
    return index.keyOf(values);
  }

  private static List<@Nullable Object> with(
      List<@Nullable Object> prefix, @Nullable Object value) {
    List<@Nullable Object> longer = new ArrayList<>(prefix.size() + 1);
    longer.addAll(prefix);
    longer.add(value);
    return longer;
  }
}
