package io.massifdb.planner.statistics;

import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.planner.statistics.ColumnStatistics.CommonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Counts the rows of a table and computes statistics from a random sample of them. The sample is a
/// reservoir (Li's algorithm L, which picks a random number of rows to skip). The number of
/// distinct values is estimated as in PostgreSQL, after Haas and Stokes (IBM research report RJ
/// 10025, estimator Duj1).
public final class StatisticsSample {
  /// PostgreSQL takes 300 rows for each histogram bucket.
  public static final int ROWS_MAX = 30_000;

  /// A table of more than 100 columns gets fewer rows, which bounds the memory.
  private static final int VALUES_MAX = 100 * ROWS_MAX;

  private static final int COMMON_MAX = 100;
  private static final int BUCKETS = 100;

  private final List<Integer> columnIds;
  private final List<ValueKey> encoders;
  private final RandomSource random;
  private final int capacity;
  private final List<Sampled> sample = new ArrayList<>();
  private long rows;
  private long nextWanted = 1;

  /// The chance that a row enters the full sample.
  private double chance = 1;

  private static final class Sampled {
    final long number;
    final byte[] @Nullable [] keys;

    Sampled(long number, byte[] @Nullable [] keys) {
      this.number = number;
      this.keys = keys;
    }
  }

  public StatisticsSample(List<Integer> columnIds, List<SqlType> types, RandomSource random) {
    this.columnIds = List.copyOf(columnIds);
    this.encoders = types.stream().map(ValueKey::new).toList();
    this.random = random;
    this.capacity = Math.min(ROWS_MAX, VALUES_MAX / Math.max(1, types.size()));
  }

  /// Counts a row. If it returns true, the caller passes the row's values to [#take].
  public boolean wants() {
    return ++rows == nextWanted;
  }

  public void take(@Nullable Object[] values) {
    byte[] @Nullable [] keys = new byte[values.length] @Nullable [];
    for (int i = 0; i < values.length; i++) {
      Object value = values[i];
      keys[i] = value == null ? null : encoders.get(i).keyOf(value);
    }
    if (sample.size() < capacity) {
      sample.add(new Sampled(rows, keys));
    } else {
      sample.set(random.nextInt(capacity), new Sampled(rows, keys));
    }
    nextWanted = rows + 1;
    if (sample.size() == capacity) {
      chance *= StrictMath.exp(logOfUniform() / capacity);
      nextWanted += (long) (logOfUniform() / StrictMath.log1p(-chance));
    }
  }

  private double logOfUniform() {
    return StrictMath.log(1 - random.nextDouble());
  }

  public int capacity() {
    return capacity;
  }

  /// Ends the sample of a table of which it was shown a random one of each `stride` rows.
  public TableStatistics statisticsOfOneIn(long stride) {
    rows *= stride;
    return statistics();
  }

  public TableStatistics statistics() {
    // The correlation needs the order of the table.
    sample.sort(Comparator.comparingLong(it -> it.number));
    Map<Integer, ColumnStatistics> columns = new TreeMap<>();
    for (int i = 0; i < columnIds.size(); i++) {
      if (encoders.get(i).hasKeys()) {
        columns.put(columnIds.get(i), column(i));
      }
    }
    return new TableStatistics(rows, columns);
  }

  private record Counted(byte[] key, int count) {}

  /// @param place among the column's values that are not NULL, in the order of the table
  private record Placed(byte[] key, int place) {}

  private ColumnStatistics column(int column) {
    List<Placed> keys = new ArrayList<>(sample.size());
    for (Sampled row : sample) {
      byte[] key = row.keys[column];
      if (key != null) {
        keys.add(new Placed(key, keys.size()));
      }
    }
    if (keys.isEmpty()) {
      return new ColumnStatistics(sample.isEmpty() ? 0 : 1, 0, 0, List.of(), List.of());
    }
    keys.sort((a, b) -> Arrays.compareUnsigned(a.key(), b.key()));
    List<Counted> values = counted(keys);
    double distinct = distinct(values, keys.size());
    List<Counted> common = common(values, keys.size(), distinct);
    double sampled = sample.size();
    return new ColumnStatistics(
        1 - keys.size() / sampled,
        distinct,
        correlation(keys, values),
        common.stream().map(it -> new CommonValue(it.key(), it.count() / sampled)).toList(),
        bounds(values, Set.copyOf(common)));
  }

  /// Returns Spearman's rank correlation between storage order and value order, both counted from
  /// the middle. Equal values share their mean rank.
  private static double correlation(List<Placed> sorted, List<Counted> values) {
    double first = -(sorted.size() - 1) / 2.0;
    double products = 0;
    double rankSquares = 0;
    double placeSquares = 0;
    int next = 0;
    for (Counted value : values) {
      double rank = first + next + (value.count() - 1) / 2.0;
      for (int i = 0; i < value.count(); i++) {
        double place = first + sorted.get(next++).place();
        products += rank * place;
        rankSquares += rank * rank;
        placeSquares += place * place;
      }
    }
    return rankSquares == 0 ? 0 : products / Math.sqrt(rankSquares * placeSquares);
  }

  private static List<Counted> counted(List<Placed> sorted) {
    List<Counted> values = new ArrayList<>();
    int start = 0;
    for (int i = 1; i <= sorted.size(); i++) {
      byte[] key = sorted.get(start).key();
      if (i == sorted.size() || !Arrays.equals(sorted.get(i).key(), key)) {
        values.add(new Counted(key, i - start));
        start = i;
      }
    }
    return values;
  }

  private double distinct(List<Counted> values, int sampledValues) {
    double notNull = (double) sampledValues / sample.size() * rows;
    if (sample.size() == rows) {
      return values.size();
    }
    double once = values.stream().filter(it -> it.count() == 1).count();
    if (once == sampledValues) {
      return notNull;
    }
    double n = sampledValues;
    double estimate = n * values.size() / (n - once + once * n / notNull);
    return Math.clamp(estimate, values.size(), notNull);
  }

  /// All values when they are few, else those that are clearly more frequent than the average.
  private List<Counted> common(List<Counted> values, int sampledValues, double distinct) {
    if (values.size() <= COMMON_MAX && distinct <= values.size()) {
      return byFrequency(values);
    }
    double average = sampledValues / distinct;
    return byFrequency(
        values.stream().filter(it -> it.count() >= 2 && it.count() > 1.25 * average).toList());
  }

  private static List<Counted> byFrequency(List<Counted> values) {
    return values.stream()
        .sorted(Comparator.comparingInt(Counted::count).reversed())
        .limit(COMMON_MAX)
        .toList();
  }

  private static List<byte[]> bounds(List<Counted> values, Set<Counted> common) {
    List<byte[]> others = new ArrayList<>();
    for (Counted value : values) {
      if (!common.contains(value)) {
        for (int i = 0; i < value.count(); i++) {
          others.add(value.key());
        }
      }
    }
    if (others.size() < 2) {
      return others;
    }
    int buckets = Math.min(BUCKETS, others.size() - 1);
    List<byte[]> bounds = new ArrayList<>();
    for (int i = 0; i <= buckets; i++) {
      bounds.add(others.get((int) ((others.size() - 1L) * i / buckets)));
    }
    return bounds;
  }
}
