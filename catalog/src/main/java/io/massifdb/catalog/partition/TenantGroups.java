package io.massifdb.catalog.partition;

import com.google.common.hash.Hashing;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.KeyWriter;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.GroupKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Finds the tenant groups of partitions (ADR 0136).
///
/// A *set* is the roots of one database that have the same `tenant_group`. A *group* is their
/// partitions with equal bounds, and all tables below those. Its number is a hash, so sessions that
/// create partitions at once agree on it without a registry.
public final class TenantGroups {
  private static final KeyColumn TEXT = KeyColumn.ascending(SqlType.TEXT);

  private TenantGroups() {}

  /// Returns the group in which the table belongs, or [GroupKeys#NONE] if it is below no root of a
  /// set.
  ///
  /// @param tables finds the table's ancestors by their ids
  public static long wantedNumber(
      LongFunction<Optional<TableDescriptor>> tables, TableDescriptor table) {
    TableDescriptor below = table;
    while (below.isPartition()) {
      TableDescriptor parent = tables.apply(below.partitioning().parentId()).orElse(null);
      if (parent == null) {
        break;
      }
      if (!parent.tenancy().groupName().isEmpty()) {
        return number(parent, parent.partitioning().boundOf(below.id()));
      }
      below = parent;
    }
    return GroupKeys.NONE;
  }

  /// Returns the table and those below it, as far as their keys lie outside of the group in which
  /// they belong.
  public static List<TableDescriptor> misplaced(CatalogSnapshot catalog, TableDescriptor table) {
    return Each.filter(
        PartitionTree.subtree(catalog, table),
        it -> it.tenancy().groupNumber() != wantedNumber(catalog::table, it));
  }

  /// Returns the group of the partition that has this bound in the root of a set. The function must
  /// never change, or a partition that is created later would not join its siblings.
  public static long number(TableDescriptor root, PartitionBound bound) {
    List<SqlType> types = keyTypes(root);
    KeyWriter out =
        new KeyWriter().writeId(root.databaseId()).write(root.tenancy().groupName(), TEXT);
    switch (bound) {
      case PartitionBound.Default _ -> out.writeId(0);
      case PartitionBound.Hash hash ->
          out.writeId(1).writeId(hash.modulus()).writeId(hash.remainder());
      case PartitionBound.In in -> {
        out.writeId(2);
        in.values().stream()
            .map(it -> canonical(it, types.getFirst()))
            .sorted(Arrays::compareUnsigned)
            .forEachOrdered(out::writeRaw);
      }
      case PartitionBound.Range range -> {
        out.writeId(3);
        for (int i = 0; i < types.size(); i++) {
          out.writeRaw(canonical(range.from().get(i), types.get(i)))
              .writeRaw(canonical(range.to().get(i), types.get(i)));
        }
      }
    }
    return Math.max(1, Integer.toUnsignedLong(Hashing.sha256().hashBytes(out.toBytes()).asInt()));
  }

  private static byte[] canonical(PartitionBound.Value value, SqlType type) {
    KeyWriter out =
        new KeyWriter()
            .writeId(
                switch (value.limit()) {
                  case MINVALUE -> 0;
                  case VALUE -> 1;
                  case MAXVALUE -> 2;
                });
    SqlType widened = widened(type);
    // A sort key can change with the version of ICU, which the stored value does not.
    if (DataTypes.hasKeyOrder(widened) || !KeyCodec.isSupported(widened)) {
      return out.write(value.row(), TEXT).toBytes();
    }
    return out.write(value.datum(type), KeyColumn.ascending(widened)).toBytes();
  }

  /// Returns the type that stands for all types whose values are routed as those of this one.
  private static SqlType widened(SqlType type) {
    return switch (type.kind()) {
      case INT2, INT4, INT8 -> SqlType.INT8;
      case TEXT, VARCHAR -> SqlType.TEXT;
      default -> type;
    };
  }

  private static List<SqlType> keyTypes(TableDescriptor table) {
    return Each.map(table.partitioning().keyColumnIds(), id -> table.column(id).type());
  }

  /// Whether two partitioned tables can be in one set, because equal bounds take the same tenants.
  public static boolean fits(TableDescriptor root, TableDescriptor other) {
    List<SqlType> types = keyTypes(root);
    List<SqlType> others = keyTypes(other);
    boolean fits =
        root.partitioning().strategy() == other.partitioning().strategy()
            && types.size() == others.size();
    for (int i = 0; fits && i < types.size(); i++) {
      fits = widened(types.get(i)).oid() == widened(others.get(i)).oid();
    }
    return fits;
  }

  /// Returns the roots of a database by the name of their set.
  public static SortedMap<String, List<TableDescriptor>> sets(
      CatalogSnapshot catalog, long databaseId) {
    SortedMap<String, List<TableDescriptor>> sets = new TreeMap<>();
    for (TableDescriptor table : catalog.tenantRoots(databaseId)) {
      sets.computeIfAbsent(table.tenancy().groupName(), _ -> new ArrayList<>()).add(table);
    }
    return sets;
  }

  /// Returns the root's own partition that takes the rows with this partition key, or null.
  public static @Nullable TableDescriptor partitionOf(
      CatalogSnapshot catalog, TableDescriptor root, @Nullable Object[] key) {
    PartitionScheme scheme = PartitionScheme.of(root);
    int number = scheme.route(key);
    return number == PartitionScheme.NONE
        ? null
        : catalog.table(scheme.partitions().get(number).tableId()).orElse(null);
  }
}
