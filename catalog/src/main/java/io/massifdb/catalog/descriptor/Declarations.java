package io.massifdb.catalog.descriptor;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// What DDL has declared about a table or view that only the system tables and dumps need. It is
/// kept apart from columns and indexes, so that changing it disturbs no user of the table.
///
/// @param parameters storage parameters, or the options of a view as they were written
/// @param partitionClasses by the place in the partition key, the operator classes that are not the
///   default
/// @param columns by column id
/// @param indexes by oid, which an index keeps when it is renamed or rebuilt. Entries of dropped
///   columns and indexes are not stored
public record Declarations(
    boolean unlogged,
    OptionList parameters,
    Map<Integer, String> partitionClasses,
    Map<Integer, OfColumn> columns,
    Map<Long, OfIndex> indexes,
    List<StatisticsObject> statistics) {

  public static final Declarations NONE =
      new Declarations(false, OptionList.NONE, Map.of(), Map.of(), Map.of(), List.of());

  /// The statistics target that stands for none.
  public static final int DEFAULT_TARGET = -1;

  public Declarations {
    partitionClasses = withoutDefaults(partitionClasses, "");
    columns = withoutDefaults(columns, OfColumn.NONE);
    indexes = withoutDefaults(indexes, OfIndex.NONE);
    statistics = List.copyOf(statistics);
  }

  /// @param storage the letter of `pg_attribute.attstorage`; empty for that of the type
  /// @param compression the letter of `pg_attribute.attcompression`; empty for the default
  public record OfColumn(
      String storage, String compression, int statisticsTarget, OptionList options) {

    public static final OfColumn NONE = new OfColumn("", "", DEFAULT_TARGET, OptionList.NONE);

    public OfColumn withStorage(String letter) {
      return new OfColumn(letter, compression, statisticsTarget, options);
    }

    public OfColumn withCompression(String letter) {
      return new OfColumn(storage, letter, statisticsTarget, options);
    }

    public OfColumn withStatisticsTarget(int target) {
      return new OfColumn(storage, compression, target, options);
    }

    public OfColumn withOptions(OptionList changed) {
      return new OfColumn(storage, compression, statisticsTarget, changed);
    }
  }

  /// @param parameters empty if the index has an [IndexMethod], which holds them
  /// @param keys by the place in the key as it was written, from 0
  public record OfIndex(OptionList parameters, boolean clustered, Map<Integer, OfKey> keys) {

    public static final OfIndex NONE = new OfIndex(OptionList.NONE, false, Map.of());

    public OfIndex {
      keys = withoutDefaults(keys, OfKey.NONE);
    }

    public OfKey key(int place) {
      return keys.getOrDefault(place, OfKey.NONE);
    }

    public OfIndex withKey(int place, UnaryOperator<OfKey> change) {
      return new OfIndex(parameters, clustered, with(keys, place, change.apply(key(place))));
    }

    public OfIndex withParameters(OptionList changed) {
      return new OfIndex(changed, clustered, keys);
    }

    public OfIndex withClustered(boolean changed) {
      return new OfIndex(parameters, changed, keys);
    }
  }

  /// @param operatorClass of a `btree` or `hash` index; empty for the default
  /// @param options of the operator class
  public record OfKey(String operatorClass, OptionList options, int statisticsTarget) {

    public static final OfKey NONE = new OfKey("", OptionList.NONE, DEFAULT_TARGET);

    public OfKey withClass(String name, OptionList classOptions) {
      return new OfKey(name, classOptions, statisticsTarget);
    }

    public OfKey withStatisticsTarget(int target) {
      return new OfKey(operatorClass, options, target);
    }
  }

  public OfColumn column(int id) {
    return columns.getOrDefault(id, OfColumn.NONE);
  }

  public OfIndex index(IndexDescriptor index) {
    return indexes.getOrDefault(index.oid(), OfIndex.NONE);
  }

  /// The storage parameters of any kind of index.
  public OptionList parameters(IndexDescriptor index) {
    IndexMethod method = index.method();
    return method == null ? index(index).parameters() : method.options();
  }

  public Declarations withUnlogged(boolean changed) {
    return new Declarations(changed, parameters, partitionClasses, columns, indexes, statistics);
  }

  public Declarations withParameters(OptionList changed) {
    return new Declarations(unlogged, changed, partitionClasses, columns, indexes, statistics);
  }

  public Declarations withPartitionClass(int place, String name) {
    return new Declarations(
        unlogged, parameters, with(partitionClasses, place, name), columns, indexes, statistics);
  }

  public Declarations withColumn(int id, UnaryOperator<OfColumn> change) {
    return new Declarations(
        unlogged,
        parameters,
        partitionClasses,
        with(columns, id, change.apply(column(id))),
        indexes,
        statistics);
  }

  public Declarations withIndex(IndexDescriptor index, UnaryOperator<OfIndex> change) {
    return new Declarations(
        unlogged,
        parameters,
        partitionClasses,
        columns,
        with(indexes, index.oid(), change.apply(index(index))),
        statistics);
  }

  /// The statistics objects that the system tables show.
  public List<StatisticsObject> listedStatistics() {
    return statistics.stream().filter(StatisticsObject::isListed).toList();
  }

  public Optional<StatisticsObject> statistics(String name) {
    return statistics.stream().filter(it -> it.name().equals(name)).findFirst();
  }

  public Declarations withStatistics(List<StatisticsObject> changed) {
    return new Declarations(unlogged, parameters, partitionClasses, columns, indexes, changed);
  }

  private static <K, V> Map<K, V> with(Map<K, V> map, K key, V value) {
    Map<K, V> changed = new LinkedHashMap<>(map);
    changed.put(key, value);
    return changed;
  }

  /// Equal declarations have equal maps, in an order that does not depend on the process.
  private static <K extends Comparable<K>, V> Map<K, V> withoutDefaults(Map<K, V> map, V none) {
    Map<K, V> kept = new TreeMap<>(map);
    kept.values().removeIf(none::equals);
    return kept.isEmpty() ? Map.of() : Collections.unmodifiableMap(kept);
  }
}
