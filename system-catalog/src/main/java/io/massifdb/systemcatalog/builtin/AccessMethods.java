package io.massifdb.systemcatalog.builtin;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.function.hash.Shards;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.nearest.VectorClasses;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.OperatorClasses;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.TableIndex;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The oids of index access methods and operator classes.
public final class AccessMethods {
  private static final long BTREE = 403;

  /// The methods that a database has only with an extension.
  public static final SortedMap<String, Extension> OF_EXTENSIONS =
      Collections.unmodifiableSortedMap(
          new TreeMap<>(
              Map.of(
                  "bloom",
                  Extension.BLOOM,
                  VectorClasses.HNSW,
                  Extension.VECTOR,
                  VectorClasses.IVFFLAT,
                  Extension.VECTOR)));

  private static final Map<String, Long> OIDS =
      Map.of(
          "btree",
          BTREE,
          "gin",
          2742L,
          "gist",
          783L,
          "spgist",
          4000L,
          "brin",
          3580L,
          "hash",
          405L,
          "bloom",
          8489L,
          VectorClasses.HNSW,
          8488L,
          VectorClasses.IVFFLAT,
          8487L);

  /// The classes of inverted indexes are numbered from here, each with a family of the same oid.
  private static final long FIRST_CLASS = 8500;

  private AccessMethods() {}

  public static long oid(String method) {
    return OIDS.getOrDefault(method, BTREE);
  }

  /// Null when no access method of indexes has the oid.
  public static @Nullable String name(long oid) {
    return OIDS.keySet().stream().filter(name -> oid(name) == oid).findAny().orElse(null);
  }

  /// The access method that the index was declared with.
  public static String of(TableDescriptor table, IndexDescriptor index) {
    IndexMethod method = index.method();
    if (method != null) {
      return method.name();
    }
    return HashSharding.isSharded(table, index) ? "hash" : OrderedClass.BTREE;
  }

  /// The method whose operator classes a partition key takes.
  public static String of(Partitioning.Strategy strategy) {
    return strategy == Partitioning.Strategy.HASH ? "hash" : OrderedClass.BTREE;
  }

  public static OrderedClass ofPartitionKey(TableDescriptor table, int place) {
    return OrderedClass.of(
        of(requireNonNull(table.partitioning().strategy())),
        table.declarations().partitionClasses().getOrDefault(place, ""),
        table.column(table.partitioning().keyColumnIds().get(place)).type());
  }

  public static long oid(OperatorClass operatorClass) {
    return FIRST_CLASS + OperatorClasses.all().indexOf(operatorClass);
  }

  /// The oid of the class of the key column at a place.
  public static long operatorClass(TableIndex found, int place, SqlType type) {
    IndexMethod method = found.index().method();
    OperatorClass named = method == null ? null : method.operatorClass(place);
    return named != null
        ? oid(named)
        : OrderedClass.of(
                of(found.table(), found.index()), found.declared().key(place).operatorClass(), type)
            .oid();
  }

  /// `pg_constraint.conexclop`; null unless the index belongs to an exclusion constraint.
  public static @Nullable ArrayValue exclusionOperators(TableIndex found) {
    IndexMethod method = found.index().method();
    if (method == null || !method.excludes()) {
      return null;
    }
    List<Long> oids = new ArrayList<>();
    for (int id : found.index().columnIds()) {
      SqlType type = found.table().column(id).type().withoutModifiers();
      String name = method.operators().get(oids.size());
      long operand =
          FunctionLibrary.resolveOrThrow(name, List.of(type, type))
              .function()
              .arguments()
              .getFirst()
              .oid();
      oids.add(
          FunctionCatalog.operators().stream()
              .filter(it -> it.name().equals(name) && it.left() == operand && it.right() == operand)
              .map(FunctionCatalog.OperatorEntry::oid)
              .findFirst()
              .orElse(0L));
    }
    return ArrayValue.of(SqlType.OID, oids);
  }

  /// The storage parameters of the index, and the number of its shards if that is not the default.
  public static OptionList options(TableIndex found) {
    Map<String, String> shards =
        new LinkedHashMap<>(HashSharding.options(found.table(), found.index()));
    shards.values().remove(String.valueOf(Shards.COUNT));
    return found.table().declarations().parameters(found.index()).with(shards);
  }
}
