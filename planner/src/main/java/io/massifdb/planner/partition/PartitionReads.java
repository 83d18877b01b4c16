package io.massifdb.planner.partition;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.StampColumn;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.access.KeyFacts;
import io.massifdb.planner.peek.ChosenShare;
import io.massifdb.planner.peek.Peeking;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.piece.RowGoals;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PartitionChoice;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.Pruning;
import io.massifdb.planner.rex.TableDefinitions;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.systemcatalog.dependency.IndexZoneRules;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Plans the read of a table with partitions or heirs: each leaf that is not pruned is read by its
/// own best access path.
public final class PartitionReads {
  private final TableDefinitions definitions;
  private final RowGoals goals;
  private final Statistics statistics;
  private final TableDescriptor table;
  private final LeafReader reader;

  /// Plans the read of a leaf. Columns are numbered as its public columns.
  public interface LeafReader {
    Piece read(
        TableDescriptor leaf,
        SortedSet<Integer> needed,
        List<Expression> conditions,
        Locking locking,
        @Nullable FirstRows first);
  }

  /// The leaves that remain after pruning by constants, and how parameters prune them further.
  private record UnprunedLeaves(List<TableDescriptor> leaves, PartitionChoice choice) {}

  public PartitionReads(
      TableDefinitions definitions,
      RowGoals goals,
      Statistics statistics,
      TableDescriptor table,
      LeafReader reader) {
    this.statistics = statistics;
    this.goals = goals;
    this.definitions = definitions;
    this.table = table;
    this.reader = reader;
  }

  public Piece read(SortedSet<Integer> needed, List<Expression> conditions, Locking locking) {
    return append(survivors(conditions), needed, conditions, locking, null);
  }

  private UnprunedLeaves survivors(List<Expression> conditions) {
    if (table.spansHeirs()) {
      List<TableDescriptor> all =
          Each.map(
              PartitionTree.leaves(definitions.catalog(), table),
              it -> StampColumn.passDown(table, it));
      return new UnprunedLeaves(all, new PartitionChoice.All(all.size()));
    }
    List<TableDescriptor> leaves = new ArrayList<>();
    PartitionChoice choice = choice(table, conditions, leaves);
    if (choice.alternatives() > 1) {
      Peeking.chooses(table.id(), choice, () -> Each.map(leaves, this::statisticsOf));
    }
    return new UnprunedLeaves(leaves, choice);
  }

  private ChosenShare.Leaf statisticsOf(TableDescriptor leaf) {
    return new ChosenShare.Leaf(leaf, statistics.table(leaf.id()));
  }

  /// Returns null if the rows must be locked above, because locking the first rows of each
  /// partition would lock too many.
  public @Nullable Piece first(
      SortedSet<Integer> needed, List<Expression> conditions, Locking locking, FirstRows first) {
    UnprunedLeaves survivors = survivors(conditions);
    SortedSet<Integer> wide = ExpressionTree.withColumns(needed, first.values());
    if (survivors.leaves.size() <= 1 || readsOneLeaf(survivors.choice)) {
      return append(survivors, wide, conditions, locking, first);
    }
    if (first.keys().isEmpty()) {
      return first.limited(append(survivors, wide, conditions, locking, null));
    }
    if (locking.locks()) {
      return null;
    }
    if (!first.isRepeatable()) {
      return first.of(append(survivors, wide, conditions, locking, null));
    }
    Supplier<Piece> ofEach = () -> append(survivors, wide, conditions, locking, first.fromStart());
    FirstRows.Key leading = first.keys().getFirst();
    if (areInOrder(table, survivors.choice, leading.value())) {
      return first.limited(changed(ofEach.get(), it -> leading.descending() ? it.reversed() : it));
    }
    boolean merges =
        first.isOverPlainColumns() && survivors.leaves.size() <= RowGoals.MERGED_INPUTS_MAX;
    if (first.limit() != null) {
      return merges ? first.limited(merged(ofEach.get(), first)) : first.of(ofEach.get());
    }
    RowGoals.Choice choice =
        goals.choose(append(survivors, wide, conditions, locking, null), first);
    if (merges && choice.isOpen()) {
      choice.offer(merged(ofEach.get(), first), first.keys().size());
    }
    return choice.best();
  }

  private static Piece merged(Piece leaves, FirstRows first) {
    return changed(leaves, it -> it.merging(first.map(leaves::map).sortKeys()));
  }

  private static Piece changed(Piece leaves, UnaryOperator<PhysicalPlan.Append> change) {
    return new Piece(
        change.apply((PhysicalPlan.Append) leaves.plan()), leaves.positions(), leaves.rows());
  }

  /// Whether all values of the key in one leaf are below those in the next. A default partition may
  /// hold values from between the others, and NULL.
  private boolean areInOrder(TableDescriptor node, PartitionChoice choice, Expression key) {
    if (!(choice instanceof PartitionChoice.Among among)) {
      return choice instanceof PartitionChoice.Input;
    }
    PartitionScheme scheme = among.scheme();
    boolean ordered =
        among.partitions().size() <= 1
            || among.pruning().selectsOnePartition(scheme)
            || (scheme.strategy() == Partitioning.Strategy.RANGE
                && !among.partitions().containsKey(scheme.defaultPartition())
                && scheme.types().equals(List.of(key.type()))
                && keysOf(node).equals(List.of(key))
                && !hasOtherZoneRules(node));
    return ordered
        && Each.all(
            among.partitions().entrySet(),
            it -> areInOrder(child(scheme, it.getKey()), it.getValue(), key));
  }

  /// If so, the key that this node computes for a row does not tell where the row lies.
  private boolean hasOtherZoneRules(TableDescriptor node) {
    return IndexZoneRules.differ(node, node.primary(), definitions.catalog());
  }

  private List<Expression> keysOf(TableDescriptor node) {
    return PartitionKeys.of(node, PartitionKeys.columnsOf(table.publicColumns()), definitions);
  }

  private TableDescriptor child(PartitionScheme scheme, int number) {
    return definitions.catalog().table(scheme.partitions().get(number).tableId()).orElseThrow();
  }

  private PartitionChoice choice(
      TableDescriptor node, List<Expression> conditions, List<TableDescriptor> leaves) {
    if (!node.isPartitioned()) {
      leaves.add(StampColumn.passDown(table, node));
      return new PartitionChoice.Input(leaves.size() - 1);
    }
    PartitionScheme scheme = PartitionScheme.of(node);
    Pruning pruning = KeyFacts.of(hasOtherZoneRules(node) ? List.of() : conditions, keysOf(node));
    Map<Integer, PartitionChoice> partitions = new TreeMap<>();
    BitSet left =
        pruning.partitions(
            scheme, it -> it instanceof Expression.Constant constant ? constant : null);
    for (int number : left.stream().toArray()) {
      partitions.put(number, choice(child(scheme, number), conditions, leaves));
    }
    return new PartitionChoice.Among(scheme, pruning, partitions);
  }

  /// Whether at most one leaf is read, whatever the parameters are.
  private static boolean readsOneLeaf(PartitionChoice choice) {
    return choice instanceof PartitionChoice.Input
        || (choice instanceof PartitionChoice.Among among
            && among.pruning().selectsOnePartition(among.scheme())
            && Each.all(among.partitions().values(), PartitionReads::readsOneLeaf));
  }

  private Piece append(
      UnprunedLeaves survivors,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      Locking locking,
      @Nullable FirstRows first) {
    List<ColumnDescriptor> all = table.publicColumns();
    List<OutputColumn> columns = new ArrayList<>();
    int[] positions = new int[all.size()];
    Arrays.fill(positions, Piece.ABSENT);
    for (int column : needed) {
      positions[column] = columns.size();
      columns.add(
          new OutputColumn(all.get(column).name().replace("........", ""), all.get(column).type()));
    }
    List<PhysicalPlan> inputs = new ArrayList<>();
    double rows = 0;
    for (TableDescriptor leaf : survivors.leaves) {
      Work.checkpoint();
      Function<String, Expression> own = PartitionKeys.columnsOf(leaf.publicColumns());
      List<Expression> row = Each.map(all, column -> PartitionKeys.shown(column, leaf, own));
      UnaryOperator<Expression> below = it -> ExpressionTree.substitute(it, row);
      List<Expression> values = Each.map(needed, row::get);
      Piece piece =
          reader.read(
              leaf,
              ExpressionTree.withColumns(new TreeSet<>(), values),
              Each.map(conditions, below),
              locking,
              first == null ? null : first.map(below));
      inputs.add(exactly(columns, piece, values));
      rows += piece.rows();
    }
    PhysicalPlan.Append append =
        new PhysicalPlan.Append(
            columns,
            table.name(),
            inputs,
            survivors.choice,
            readsOneLeaf(survivors.choice),
            false,
            List.of());
    return new Piece(append, positions, Math.max(1, rows * append.readShare()));
  }

  private static PhysicalPlan exactly(
      List<OutputColumn> columns, Piece piece, List<Expression> values) {
    List<Expression> projections = piece.map(values);
    boolean same =
        piece.width() == columns.size()
            && IntStream.range(0, columns.size())
                .allMatch(i ->
                    projections.get(i) instanceof Expression.Column column && column.index() == i);
    return same ? piece.plan() : new PhysicalPlan.Compute(columns, piece.plan(), null, projections);
  }
}
