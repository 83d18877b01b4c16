package io.massifdb.systemcatalog.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.TenantGroups;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.CatalogFunctionPort;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.kvapi.Key;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.PlacementState;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// `massif_tenant_node(tenant_group, key)`: the group that holds a tenant's rows, and its node.
public final class TenantNodes {
  private static final List<SqlType> COLUMNS = List.of(SqlType.INT8, SqlType.INT8, SqlType.TEXT);

  private TenantNodes() {}

  /// Returns one row, or none if no partition takes the key.
  ///
  /// @param name null for the database's only set of tables
  /// @param text the partition key; one of several columns is written as a row
  public static List<RecordValue> of(
      @Nullable String name,
      @Nullable String text,
      DatabaseView database,
      CatalogFunctionPort names) {
    CatalogSnapshot catalog = database.catalog();
    List<TableDescriptor> roots = roots(name, database);
    EvaluationContext session = new PartitionTexts.Naming(database.state().values(), names);
    for (TableDescriptor root : roots) {
      TableDescriptor partition = TenantGroups.partitionOf(catalog, root, key(text, root, session));
      if (partition != null) {
        PlacementState.Leaseholder node =
            database
                .state()
                .placement()
                .map(it -> it.leaseholderOf(firstKey(partition, catalog)))
                .orElse(null);
        return List.of(
            new RecordValue(
                COLUMNS,
                Arrays.<@Nullable Object>asList(
                    partition.tenancy().groupNumber(),
                    node == null ? null : node.nodeId(),
                    node == null ? null : node.sqlAddress())));
      }
    }
    return List.of();
  }

  private static List<TableDescriptor> roots(@Nullable String name, DatabaseView database) {
    SortedMap<String, List<TableDescriptor>> sets =
        TenantGroups.sets(database.catalog(), database.id());
    if (name == null && sets.size() != 1) {
      throw sets.isEmpty()
          ? new SqlException(SqlState.UNDEFINED_OBJECT, "the database has no tenant group")
          : new SqlException(new SqlState("42P08"), "the database has several tenant groups")
              .withHint("Name one of them. The JDBC driver takes it as massif.tenantGroup.");
    }
    String found = name == null ? sets.firstKey() : name;
    List<TableDescriptor> roots = sets.get(found);
    if (roots == null) {
      throw new SqlException(
              SqlState.UNDEFINED_OBJECT, "tenant group \"" + found + "\" does not exist")
          .withHint("Give the value of the tables' tenant_group parameter.");
    }
    if (!Each.any(roots, it -> mayUse(database.context().rights(), it))) {
      throw Rights.denied("tenant group", found);
    }
    return roots;
  }

  /// Whether the role may read or write any part of the table.
  static boolean mayUse(Rights rights, TableDescriptor table) {
    return rights.may("delete", table)
        || Each.any(List.of("select", "insert", "update"), it -> rights.mayOnAnyColumn(it, table));
  }

  private static @Nullable Object[] key(
      @Nullable String text, TableDescriptor root, EvaluationContext session) {
    List<SqlType> types = Each.map(PartitionScheme.of(root).types(), SqlType::withoutModifiers);
    if (text == null) {
      return new @Nullable Object[types.size()];
    }
    if (types.size() == 1) {
      return new @Nullable Object[] {TextParser.parse(text, types.getFirst(), session)};
    }
    SqlType row = SqlType.row(RowType.of(Each.map(types, it -> new RowType.Field("key", it))));
    return ((RecordValue) TextParser.parse(text, row, session)).values().toArray();
  }

  /// The key whose leaseholder counts as the node of a group that has several ranges. The group's
  /// own first key would not do, since a zone configuration may leave it in the range before.
  static Key firstKey(TableDescriptor partition, CatalogSnapshot catalog) {
    TableDescriptor first = partition;
    while (!first.partitioning().partitions().isEmpty()) {
      first = catalog.table(first.partitioning().partitions().getFirst().tableId()).orElseThrow();
    }
    return first.storageId().span(first.primary().id()).start();
  }
}
