package io.massifdb.catalog.partition;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.MapMaker;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.Partitioning.Partition;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.function.hash.PartitionHash;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/// The bounds of one partitioned table, ready to be searched. Partitions are numbered from 0 in the
/// order of their bounds, the default partition last. Immutable.
public final class PartitionScheme {
  public static final int NONE = -1;

  /// Keyed by identity, since descriptors are immutable.
  private static final ConcurrentMap<TableDescriptor, PartitionScheme> SCHEMES =
      new MapMaker().weakKeys().makeMap();

  private final Partitioning.Strategy strategy;
  private final List<SqlType> types;
  private final List<Partition> partitions;

  /// The ranges, or each value of the lists as a range of one key.
  private final List<Extent> unsorted = new ArrayList<>();

  /// Sorted on first use, because a node with another ICU cannot compare the bounds, and must still
  /// read the whole table and detach partitions.
  private volatile @Nullable NavigableMap<Place, Extent> sorted;

  /// By modulus, then by remainder.
  private final Map<Integer, Map<Integer, Integer>> remainders = new TreeMap<>();

  private int ofNull = NONE;
  private int ofRest = NONE;

  /// A point in the order of keys: just before or just after all keys that begin with the values.
  public record Place(List<Object> values, boolean after) {}

  private record Extent(Place from, Place to, int partition) {}

  public static PartitionScheme of(TableDescriptor table) {
    return SCHEMES.computeIfAbsent(table, PartitionScheme::new);
  }

  private PartitionScheme(TableDescriptor table) {
    Partitioning partitioning = table.partitioning();
    this.strategy = requireNonNull(partitioning.strategy());
    this.types = Each.map(partitioning.keyColumnIds(), id -> table.column(id).type());
    this.partitions = partitioning.partitions();
    for (int i = 0; i < partitions.size(); i++) {
      add(partitions.get(i).bound(), i);
    }
  }

  private void add(PartitionBound bound, int partition) {
    switch (bound) {
      case PartitionBound.Default _ -> ofRest = partition;
      case PartitionBound.Hash hash ->
          remainders
              .computeIfAbsent(hash.modulus(), _ -> new HashMap<>())
              .put(hash.remainder(), partition);
      case PartitionBound.Range range -> add(place(range.from()), place(range.to()), partition);
      case PartitionBound.In in -> {
        for (PartitionBound.Value value : in.values()) {
          Object datum = value.datum(types.getFirst());
          if (datum == null) {
            ofNull = partition;
          } else {
            add(new Place(List.of(datum), false), new Place(List.of(datum), true), partition);
          }
        }
      }
    }
  }

  private void add(Place from, Place to, int partition) {
    unsorted.add(new Extent(from, to, partition));
  }

  private NavigableMap<Place, Extent> extents() {
    NavigableMap<Place, Extent> extents = sorted;
    if (extents == null) {
      extents = new TreeMap<>(this::compare);
      for (Extent extent : unsorted) {
        extents.put(extent.from, extent);
      }
      sorted = extents;
    }
    return extents;
  }

  /// Two partitions whose bounds share a key; the same one twice if its range is empty.
  public record Conflict(Partition first, Partition second) {}

  /// Checks bounds that were accepted under another order of the keys.
  public @Nullable Conflict conflict() {
    List<Extent> all = new ArrayList<>(unsorted);
    all.sort(Comparator.comparing(Extent::from, this::compare));
    Extent before = null;
    for (Extent extent : all) {
      Partition own = partitions.get(extent.partition);
      if (compare(extent.from, extent.to) >= 0) {
        return new Conflict(own, own);
      }
      if (before != null
          && before.partition != extent.partition
          && compare(extent.from, before.to) < 0) {
        return new Conflict(partitions.get(before.partition), own);
      }
      before = extent;
    }
    return null;
  }

  /// Returns the partitions in the present order of their bounds.
  public List<Partition> reordered() {
    return partitions.stream()
        .sorted(Comparator.comparing(Partition::bound, this::compareBounds))
        .toList();
  }

  public Place place(List<PartitionBound.Value> end) {
    List<Object> values = new ArrayList<>();
    for (PartitionBound.Value value : end) {
      Object datum = value.datum(types.get(values.size()));
      if (datum == null) {
        return new Place(values, value.limit() == PartitionBound.Limit.MAXVALUE);
      }
      values.add(datum);
    }
    return new Place(values, false);
  }

  public int compare(Place left, Place right) {
    int common = Math.min(left.values.size(), right.values.size());
    for (int i = 0; i < common; i++) {
      int order = Comparisons.compare(left.values.get(i), right.values.get(i), types.get(i));
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(
        left.values.size() > common ? 0 : left.after ? 1 : -1,
        right.values.size() > common ? 0 : right.after ? 1 : -1);
  }

  public Partitioning.Strategy strategy() {
    return strategy;
  }

  public List<SqlType> types() {
    return types;
  }

  public List<Partition> partitions() {
    return partitions;
  }

  /// The number of the default partition, or [#NONE].
  public int defaultPartition() {
    return ofRest;
  }

  /// The partition that holds the rows with this key, or [#NONE].
  public int route(@Nullable Object[] key) {
    if (strategy == Partitioning.Strategy.HASH) {
      return ofHash(PartitionHash.of(key, types));
    }
    List<Object> values = new ArrayList<>(key.length);
    for (Object value : key) {
      if (value == null) {
        return ofNull == NONE ? ofRest : ofNull;
      }
      values.add(value);
    }
    Place place = new Place(values, false);
    Map.Entry<Place, Extent> before = extents().floorEntry(place);
    return before != null && compare(place, before.getValue().to) < 0
        ? before.getValue().partition
        : ofRest;
  }

  private int ofHash(long hash) {
    for (Map.Entry<Integer, Map<Integer, Integer>> modulus : remainders.entrySet()) {
      Integer partition =
          modulus.getValue().get((int) Long.remainderUnsigned(hash, modulus.getKey()));
      if (partition != null) {
        return partition;
      }
    }
    return NONE;
  }

  /// Returns the range or list partitions that may hold keys between two places. The caller must
  /// account for keys with a NULL after the first column, which are in the default partition.
  public BitSet between(Place from, Place to) {
    BitSet found = new BitSet();
    if (compare(from, to) >= 0) {
      return found;
    }
    Place covered = from;
    boolean gaps = false;
    Place first = Objects.requireNonNullElse(extents().floorKey(from), from);
    for (Extent extent : extents().subMap(first, to).values()) {
      if (compare(extent.to, from) > 0) {
        found.set(extent.partition);
        gaps |= compare(extent.from, covered) > 0;
        covered = extent.to;
      }
    }
    if (ofRest != NONE && (gaps || compare(covered, to) < 0)) {
      found.set(ofRest);
    }
    return found;
  }

  /// The partitions by list that have no values but these and NULL.
  public BitSet listingOnly(List<Object> values) {
    Set<Place> listed = new TreeSet<>(this::compare);
    values.forEach(value -> listed.add(new Place(List.of(value), false)));
    BitSet found = new BitSet();
    found.set(0, ofRest == NONE ? partitions.size() : ofRest);
    for (Extent extent : extents().values()) {
      if (!listed.contains(extent.from)) {
        found.clear(extent.partition);
      }
    }
    return found;
  }

  /// Returns the partitions with `added`, which must overlap none, inserted in order.
  public List<Partition> with(Partition added) {
    List<Partition> all = new ArrayList<>(partitions);
    int place =
        Collections.binarySearch(
            all, added, Comparator.comparing(Partition::bound, this::compareBounds));
    all.add(place < 0 ? -place - 1 : place, added);
    return all;
  }

  private int compareBounds(PartitionBound left, PartitionBound right) {
    return left instanceof PartitionBound.Hash one && right instanceof PartitionBound.Hash other
        ? Comparator.comparingInt(PartitionBound.Hash::modulus)
            .thenComparingInt(PartitionBound.Hash::remainder)
            .compare(one, other)
        : left instanceof PartitionBound.Default || right instanceof PartitionBound.Default
            ? Boolean.compare(
                left instanceof PartitionBound.Default, right instanceof PartitionBound.Default)
            : compare(start(left), start(right));
  }

  /// A list of NULL alone comes after all values.
  private Place start(PartitionBound bound) {
    return bound instanceof PartitionBound.Range range
        ? place(range.from())
        : ((PartitionBound.In) bound)
            .values().stream()
                .map(it -> place(List.of(it)))
                .filter(it -> !it.values.isEmpty())
                .min(this::compare)
                .orElse(new Place(List.of(), true));
  }
}
