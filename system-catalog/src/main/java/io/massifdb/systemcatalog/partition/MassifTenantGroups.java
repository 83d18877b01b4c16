package io.massifdb.systemcatalog.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.partition.TenantGroups;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.TextStyle;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.zone.Zone;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.SystemState.RangeStatus;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// `massif_internal.massif_tenant_groups`: the tenant groups of the database, and where they are. A
/// role sees those in which it may use a table, and a member of `pg_read_all_stats` sees all.
public final class MassifTenantGroups extends ListedTable {

  public MassifTenantGroups() {
    super(SystemSchemas.MASSIF_INTERNAL, "massif_tenant_groups");
  }

  private record Member(TableDescriptor root, TableDescriptor partition) {}

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    CatalogSnapshot catalog = database.catalog();
    SortedMap<String, List<TableDescriptor>> sets = TenantGroups.sets(catalog, database.id());
    if (sets.isEmpty()) {
      return;
    }
    NavigableMap<Key, RangeStatus> ranges = byStart(database.state().ranges());
    EvaluationContext styles = new Styles(database.state().values());
    sets.forEach((name, roots) ->
        groups(roots, catalog)
            .forEach((number, members) -> {
              if (isVisible(members, database.context().rights())) {
                Member first = members.getFirst();
                Map.Entry<Key, RangeStatus> home =
                    ranges.floorEntry(TenantNodes.firstKey(first.partition, catalog));
                rows.add()
                    .set("tenant_group", name)
                    .set("group_id", number)
                    .set("bound", PartitionTexts.bound(first.root, first.partition.id(), styles))
                    .set("tables", tables(members, database))
                    .set("ranges", rangeIds(members, ranges, catalog))
                    .set("leaseholder", home == null ? null : home.getValue().leaseholder());
              }
            }));
  }

  private static Map<Long, List<Member>> groups(
      List<TableDescriptor> roots, CatalogSnapshot catalog) {
    Map<Long, List<Member>> groups = new LinkedHashMap<>();
    for (TableDescriptor root : roots) {
      for (TableDescriptor partition : PartitionTree.children(catalog, root)) {
        groups
            .computeIfAbsent(partition.tenancy().groupNumber(), _ -> new ArrayList<>())
            .add(new Member(root, partition));
      }
    }
    return groups;
  }

  private static boolean isVisible(List<Member> members, Rights rights) {
    return rights.isUnrestricted()
        || rights.has(PredefinedRole.READ_ALL_STATS)
        || Each.any(
            members,
            it -> TenantNodes.mayUse(rights, it.root) || TenantNodes.mayUse(rights, it.partition));
  }

  private static NavigableMap<Key, RangeStatus> byStart(List<RangeStatus> ranges) {
    NavigableMap<Key, RangeStatus> byStart = new TreeMap<>();
    Key covered = Key.MIN;
    for (RangeStatus range : ranges) {
      KeySpan span = range.span();
      // A replica that lags may still report a range that was merged away.
      if (range.leaseholder() != null || span.end().compareTo(covered) > 0) {
        byStart.put(span.start(), range);
        covered = span.end();
      }
    }
    return byStart;
  }

  private static ArrayValue tables(List<Member> members, DatabaseView database) {
    return ArrayValue.of(
        SqlType.TEXT,
        members.stream()
            .map(it ->
                Quoting.identifier(database.schemaName(it.partition.schemaId()))
                    + "."
                    + Quoting.identifier(it.partition.name()))
            .sorted()
            .toList());
  }

  private static ArrayValue rangeIds(
      List<Member> members, NavigableMap<Key, RangeStatus> ranges, CatalogSnapshot catalog) {
    Set<Long> ids = new TreeSet<>();
    for (Member member : members) {
      for (TableDescriptor leaf : PartitionTree.leaves(catalog, member.partition)) {
        for (IndexDescriptor index : leaf.allIndexes()) {
          KeySpan span = leaf.storageId().span(index.id());
          Key from = Objects.requireNonNullElse(ranges.floorKey(span.start()), span.start());
          ranges.subMap(from, span.end()).values().forEach(it -> ids.add(it.rangeId()));
        }
      }
    }
    return ArrayValue.of(SqlType.INT8, List.copyOf(ids));
  }

  /// Writes values in the session's styles, and `reg*` values as oids.
  private record Styles(EvaluationContext session) implements EvaluationContext {
    @Override
    public Zone timeZone() {
      return session.timeZone();
    }

    @Override
    public TextStyle textStyle() {
      return session.textStyle();
    }

    @Override
    public boolean showsOids() {
      return true;
    }
  }
}
