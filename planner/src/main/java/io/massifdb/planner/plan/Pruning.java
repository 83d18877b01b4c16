package io.massifdb.planner.plan;

import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionScheme.Place;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Numeric;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The restrictions that conditions put on the key of one partitioned table, and so on the
/// partitions to read.
///
/// @param facts all of them hold
/// @param excluded values that a single-column key cannot have; if there are any, it is also not
///   NULL
/// @param alternatives at least one element of each list holds
public record Pruning(
    List<Fact> facts, List<Expression> excluded, List<List<Pruning>> alternatives) {
  /// Beyond this many combinations of values, further key columns are ignored.
  private static final int COMBINATIONS_MAX = 10_000;

  /// @param key the place of a column in the key
  /// @param span its values have datums of the column's kind, or are bounds as [TimeBounds] and
  ///   [IntegerBounds] take them
  public record Fact(int key, ColumnSpan span) {}

  /// Gives the value of an expression, or null when it is not known yet.
  public interface Values {
    Expression.@Nullable Constant of(Expression expression);
  }

  /// The numbers of the partitions that may hold rows for which the conditions are true.
  public BitSet partitions(PartitionScheme scheme, Values values) {
    return partitions(scheme, values, List.of());
  }

  private BitSet partitions(PartitionScheme scheme, Values values, List<Fact> around) {
    List<Fact> known = new ArrayList<>(around);
    known.addAll(facts);
    BitSet left = ofFacts(scheme, values, known);
    if (!excluded.isEmpty() && scheme.strategy() == Partitioning.Strategy.LIST) {
      left.andNot(
          scheme.listingOnly(
              excluded.stream()
                  .flatMap(it -> Stream.ofNullable(values.of(it)))
                  .flatMap(it -> Stream.ofNullable(it.value()))
                  .toList()));
    }
    for (List<Pruning> operands : alternatives) {
      BitSet any = new BitSet();
      operands.forEach(operand -> any.or(operand.partitions(scheme, values, known)));
      left.and(any);
    }
    return left;
  }

  public boolean selectsOnePartition(PartitionScheme scheme) {
    return IntStream.range(0, scheme.types().size())
        .allMatch(key ->
            Each.any(
                facts,
                it ->
                    it.key == key
                        && it.span instanceof ColumnSpan.Points points
                        && points.count() == 1));
  }

  private static BitSet ofFacts(PartitionScheme scheme, Values values, List<Fact> facts) {
    Work.checkpoint();
    List<List<@Nullable Object>> prefixes = List.of(new ArrayList<>());
    int key = 0;
    for (; key < scheme.types().size(); key++) {
      List<@Nullable Object> points = points(key, scheme.types().get(key), values, facts);
      if (points == null
          || (key > 0 && (long) points.size() * prefixes.size() > COMBINATIONS_MAX)) {
        break;
      }
      prefixes = extended(prefixes, points);
    }
    BitSet found = new BitSet();
    for (List<@Nullable Object> prefix : prefixes) {
      if (key < scheme.types().size()) {
        found.or(beginningWith(prefix, scheme, values, facts));
      } else {
        add(found, scheme.route(prefix.toArray()));
      }
    }
    return found;
  }

  private static void add(BitSet found, int partition) {
    if (partition != PartitionScheme.NONE) {
      found.set(partition);
    }
  }

  private static List<List<@Nullable Object>> extended(
      List<List<@Nullable Object>> prefixes, List<@Nullable Object> points) {
    List<List<@Nullable Object>> all = new ArrayList<>();
    for (List<@Nullable Object> prefix : prefixes) {
      for (Object point : points) {
        all.add(new ArrayList<>(prefix));
        all.getLast().add(point);
      }
    }
    return all;
  }

  /// Returns the shortest list of values that a fact allows for a column, or null if no fact lists
  /// values.
  private static @Nullable List<@Nullable Object> points(
      int key, SqlType type, Values values, List<Fact> facts) {
    List<@Nullable Object> fewest = null;
    for (Fact fact : facts) {
      List<@Nullable Object> points = fact.key == key ? points(fact.span, type, values) : null;
      if (points != null && (fewest == null || points.size() < fewest.size())) {
        fewest = points;
      }
    }
    return fewest;
  }

  private static @Nullable List<@Nullable Object> points(
      ColumnSpan span, SqlType key, Values values) {
    List<Expression> listed =
        switch (span) {
          case ColumnSpan.Points points -> points.values();
          case ColumnSpan.Elements elements -> List.of(elements.array());
          case ColumnSpan.Null _, ColumnSpan.Range _, ColumnSpan.Each _ -> null;
        };
    if (listed == null) {
      return span instanceof ColumnSpan.Null ? Collections.singletonList(null) : null;
    }
    List<@Nullable Object> points = new ArrayList<>();
    for (Expression expression : listed) {
      Expression.Constant constant = values.of(expression);
      if (constant == null) {
        return null;
      }
      if (span instanceof ColumnSpan.Elements && constant.value() instanceof ArrayValue array) {
        points.addAll(array.values());
      } else {
        points.add(constant.value());
      }
    }
    if (key.kind().isInteger()) {
      points.replaceAll(
          it -> it instanceof Numeric number ? IntegerBounds.beyond(number, false) : it);
    }
    points.removeIf(Objects::isNull);
    return points;
  }

  /// The partitions of the keys with these first values, and with a next one within its bounds.
  private static BitSet beginningWith(
      List<@Nullable Object> prefix, PartitionScheme scheme, Values values, List<Fact> facts) {
    List<ColumnSpan.Range> ranges =
        facts.stream()
            .flatMap(it ->
                it.key == prefix.size() && it.span instanceof ColumnSpan.Range range
                    ? Stream.of(range)
                    : Stream.empty())
            .toList();
    BitSet found = new BitSet();
    if (scheme.strategy() == Partitioning.Strategy.HASH || (prefix.isEmpty() && ranges.isEmpty())) {
      found.set(0, scheme.partitions().size());
      return found;
    }
    List<Object> first = prefix.stream().flatMap(Stream::ofNullable).toList();
    if (first.size() == prefix.size()) {
      found = within(first, ranges, scheme, values);
    }
    if (scheme.types().size() > 1) {
      add(found, scheme.defaultPartition());
    }
    return found;
  }

  private static BitSet within(
      List<Object> prefix, List<ColumnSpan.Range> ranges, PartitionScheme scheme, Values values) {
    SqlType type = scheme.types().get(prefix.size());
    Place from = new Place(prefix, false);
    Place to = new Place(prefix, true);
    for (ColumnSpan.Range range : ranges) {
      Place lower =
          place(prefix, datum(range.lower(), type, false, values), !range.lowerInclusive());
      from = lower != null && scheme.compare(lower, from) > 0 ? lower : from;
      Place upper = place(prefix, datum(range.upper(), type, true, values), range.upperInclusive());
      to = upper != null && scheme.compare(upper, to) < 0 ? upper : to;
    }
    return scheme.between(from, to);
  }

  private static @Nullable Object datum(
      @Nullable Expression bound, SqlType key, boolean upper, Values values) {
    Expression.Constant constant = bound == null ? null : values.of(bound);
    if (constant == null) {
      return null;
    }
    if (constant.value() instanceof Numeric number && key.kind().isInteger()) {
      return IntegerBounds.beyond(number, upper);
    }
    return constant.value() instanceof Long micros && TimeBounds.converts(constant.type(), key)
        ? TimeBounds.beyond(micros, key, upper)
        : constant.value();
  }

  private static @Nullable Place place(List<Object> prefix, @Nullable Object value, boolean after) {
    return value == null
        ? null
        : new Place(Stream.concat(prefix.stream(), Stream.of(value)).toList(), after);
  }
}
