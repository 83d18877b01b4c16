package io.massifdb.server.console.api;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.cluster.health.RangeHealth;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.load.RangeLoad;
import io.massifdb.server.console.history.MappedRange;
import io.massifdb.server.console.history.RangeMap;
import io.massifdb.server.node.RelationSizes;
import io.massifdb.systemcatalog.database.KeyNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One table or view. A partitioned table has the size and the ranges of all its partitions. As in
/// SQL, only the keys need a privilege on the table.
///
/// @param size null for a view, and if it is unknown
public record TablePage(
    TableDefinition definition,
    RelationSizes.@Nullable Sizes size,
    List<Range> ranges,
    List<String> notices) {
  /// No further partition is measured after this.
  private static final Duration BEGIN_WITHIN = Duration.ofSeconds(3);

  /// A range that holds some of the table. Its size and load are those of the whole range.
  ///
  /// @param tables the table itself, or those of its partitions that lie in the range
  /// @param otherTables how many other tables store rows in it
  /// @param start null where the range begins before the table, or the role may not see the key;
  ///   `end` likewise
  public record Range(
      long id,
      List<String> tables,
      int otherTables,
      @Nullable String start,
      @Nullable String end,
      List<Integer> replicas,
      @Nullable Integer leaseholder,
      @Nullable Long bytes,
      @Nullable Double readsPerSecond,
      @Nullable Double writesPerSecond,
      String state) {}

  public static TablePage of(
      TableDefinition definition,
      TableDescriptor table,
      RelationSizes sizes,
      RangeMap map,
      Rights rights) {
    if (table.isView()) {
      return new TablePage(definition, null, List.of(), List.of());
    }
    List<TableDescriptor> leaves = PartitionTree.leaves(rights.catalog(), table);
    List<Range> ranges = ranges(leaves, map, rights);
    String unavailable = RangeHealth.State.UNAVAILABLE.label();
    RelationSizes.Sizes size =
        ranges.stream().anyMatch(it -> it.state().equals(unavailable))
            ? null
            : new SizeSums(sizes, BEGIN_WITHIN).of(leaves);
    return new TablePage(
        definition,
        size,
        ranges,
        size == null ? List.of("no size: the table's ranges did not answer in time") : List.of());
  }

  private static List<Range> ranges(List<TableDescriptor> leaves, RangeMap map, Rights rights) {
    Set<Long> ids = leaves.stream().map(TableDescriptor::id).collect(Collectors.toSet());
    KeyNames names = new KeyNames(rights, EvaluationContext.NONE);
    List<Range> ranges = new ArrayList<>();
    for (MappedRange range : map.ranges()) {
      List<TableDescriptor> all =
          names.tables(range.span()).stream().filter(it -> !it.isPartitioned()).toList();
      List<TableDescriptor> own = all.stream().filter(it -> ids.contains(it.id())).toList();
      if (own.isEmpty()) {
        continue;
      }
      RangeLoad load = range.load();
      NodeId leaseholder = range.leaseholder();
      ranges.add(
          new Range(
              range.id(),
              own.stream().map(TableDescriptor::name).toList(),
              all.size() - own.size(),
              names.formatBoundary(own.getFirst(), range.span().start()),
              names.formatBoundary(own.getLast(), range.span().end()),
              range.replicas().stream().map(NodeId::value).toList(),
              leaseholder == null ? null : leaseholder.value(),
              range.bytes(),
              load == null ? null : Numbers.rounded(load.reads()),
              load == null ? null : Numbers.rounded(load.writes()),
              map.state(range).label()));
    }
    return ranges;
  }
}
