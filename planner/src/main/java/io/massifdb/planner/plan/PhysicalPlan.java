package io.massifdb.planner.plan;

import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.program.ScanAggregation;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A statement ready to run: a tree of immutable nodes, each of which the executor turns into one
/// operator. For every node:
///
/// - [#columns] are the columns of the batches that the node delivers, in order.
/// - An [Expression.Column] in a node's expression indexes the columns of its input. With two
///   inputs, the left one's columns come first.
/// - Parameters, correlations and session functions stay symbolic, because a plan is reused with
///   other parameter values and by other sessions.
public sealed interface PhysicalPlan {
  List<OutputColumn> columns();

  List<PhysicalPlan> children();

  default List<SqlType> types() {
    List<SqlType> types = new ArrayList<>();
    for (OutputColumn column : columns()) {
      types.add(column.type());
    }
    return types;
  }

  /// Whether an output column is a `vector` or a `halfvec`.
  default boolean hasEmbeddings() {
    return Each.any(columns(), column -> column.type().kind().isEmbedding());
  }

  // ---- reading tables

  /// Reads spans of an index. Filter, projections and limit run at the ranges.
  ///
  /// @param sources the wanted columns of the entry; filter and projections see these
  /// @param filter null = all rows
  /// @param projections empty = the wanted columns
  /// @param limit the most rows, as an expression without columns; null = all
  record IndexScan(
      List<OutputColumn> columns,
      String tableName,
      IndexLayout index,
      List<Source> sources,
      SpanTemplate spans,
      @Nullable Expression filter,
      List<Expression> projections,
      @Nullable Expression limit,
      boolean reverse,
      Locking locking)
      implements Leaf {
    public IndexScan {
      columns = List.copyOf(columns);
      sources = List.copyOf(sources);
      projections = List.copyOf(projections);
    }

    public IndexScan projecting(List<OutputColumn> output, List<Expression> values) {
      return new IndexScan(
          output, tableName, index, sources, spans, filter, values, limit, reverse, locking);
    }

    public IndexScan with(@Nullable Expression newLimit, boolean backward) {
      return new IndexScan(
          columns,
          tableName,
          index,
          sources,
          spans,
          filter,
          projections,
          newLimit,
          backward,
          locking);
    }
  }

  /// Gives the result of a full table scan, but tests only the rows that inverted indexes find.
  ///
  /// @param table that scan, without locks and without a limit
  /// @param shown the conditions behind `terms`, for EXPLAIN, over the columns that `names` lists
  /// @param rows the estimated rows that the indexes find
  /// @param nearest null when all rows are wanted
  /// @param recheck conditions that `table` does not test
  record InvertedScan(
      IndexScan table,
      TermCondition terms,
      Expression shown,
      List<String> names,
      double rows,
      @Nullable Nearest nearest,
      TermCondition.@Nullable Recheck recheck)
      implements Leaf {
    @Override
    public List<OutputColumn> columns() {
      return table.columns();
    }
  }

  /// Gives the rows of a full table scan, *nearly* in the order of their distance from an operand.
  /// The plan therefore sorts the rows above this scan before it applies a limit.
  ///
  /// @param table that scan, without locks and without a limit
  /// @param operand an expression without columns
  /// @param measures the distance and the indexed value, over the output
  /// @param exact gives the primary keys of the same rows in their exact order
  record VectorScan(
      IndexScan table,
      IndexLayout index,
      Expression operand,
      List<Expression> measures,
      PhysicalPlan exact)
      implements Leaf {
    @Override
    public List<OutputColumn> columns() {
      return table.columns();
    }
  }

  /// Fetches rows of a unique index by key: the spans bind all key columns to points. The order of
  /// the rows is that of the keys.
  record PointGet(
      List<OutputColumn> columns,
      String tableName,
      IndexLayout index,
      List<Source> sources,
      SpanTemplate spans,
      @Nullable Expression filter,
      List<Expression> projections,
      Locking locking)
      implements Leaf {
    public PointGet {
      columns = List.copyOf(columns);
      sources = List.copyOf(sources);
      projections = List.copyOf(projections);
    }
  }

  /// For each input row, fetches and locks the row of a unique index whose key the expressions
  /// give. Delivers the input columns followed by the fetched ones. A lookup without locks is a
  /// [LookupJoin].
  ///
  /// @param keys over the input, one for each key column and of its type
  /// @param condition over input and fetched columns; null = none
  record KeyLookup(
      List<OutputColumn> columns,
      PhysicalPlan input,
      String tableName,
      IndexLayout index,
      List<Expression> keys,
      List<Source> sources,
      @Nullable Expression condition,
      Locking locking)
      implements Unary {
    public KeyLookup {
      columns = List.copyOf(columns);
      keys = List.copyOf(keys);
      sources = List.copyOf(sources);
    }
  }

  /// Locks the table rows that the input has read, on demand, and passes on its rows except those
  /// that SKIP LOCKED skips. At READ COMMITTED a changed row is tested again; at the other levels
  /// it is a conflict, as for any read.
  record LockRows(PhysicalPlan input, List<LockedTable> locked, Retest retest) implements Unary {}

  /// Reads a partitioned table. It has one input per leaf, and reads those that run-time pruning
  /// keeps.
  ///
  /// @param single whether a run reads at most one input
  /// @param reverse whether the inputs are read from last to first
  /// @param mergeKeys the order in which each input delivers its rows, and in which they are
  ///   merged; empty to read one input after the other
  record Append(
      List<OutputColumn> columns,
      String tableName,
      List<PhysicalPlan> inputs,
      PartitionChoice choice,
      boolean single,
      boolean reverse,
      List<SortKey> mergeKeys,
      boolean isReadOnly)
      implements PhysicalPlan {
    /// Looks at the inputs once, so that no run has to.
    public Append(
        List<OutputColumn> columns,
        String tableName,
        List<PhysicalPlan> inputs,
        PartitionChoice choice,
        boolean single,
        boolean reverse,
        List<SortKey> mergeKeys) {
      this(
          columns,
          tableName,
          inputs,
          choice,
          single,
          reverse,
          mergeKeys,
          Each.all(inputs, PhysicalPlan::isReadOnly));
    }

    @Override
    public List<PhysicalPlan> children() {
      return inputs;
    }

    /// The share of the inputs that one run is expected to read.
    public double readShare() {
      return 1.0 / Math.max(1, single ? inputs.size() : choice.alternatives());
    }

    public Append reversed() {
      return new Append(columns, tableName, inputs, choice, single, true, List.of());
    }

    public Append merging(List<SortKey> keys) {
      return new Append(columns, tableName, inputs, choice, single, false, List.copyOf(keys));
    }
  }

  /// A table of the catalogue, computed at the gateway.
  ///
  /// @param ordinals which of the table's columns are delivered
  record SystemTableScan(
      List<OutputColumn> columns,
      String schema,
      String table,
      List<Integer> ordinals,
      SystemAccess access)
      implements Leaf {
    public SystemTableScan {
      columns = List.copyOf(columns);
      ordinals = List.copyOf(ordinals);
    }
  }

  /// A function in FROM. A function that is not set-returning gives one row.
  ///
  /// @param arguments without columns (they may hold correlations)
  /// @param ordinality a last column counts the rows
  record FunctionScan(
      List<OutputColumn> columns,
      Function function,
      List<Expression> arguments,
      SqlType type,
      boolean ordinality)
      implements Leaf {
    public FunctionScan {
      columns = List.copyOf(columns);
      arguments = List.copyOf(arguments);
    }
  }

  /// Rows of expressions without columns.
  record Values(List<OutputColumn> columns, List<List<Expression>> rows) implements Leaf {
    public Values {
      columns = List.copyOf(columns);
      rows = Each.map(rows, List::copyOf);
    }
  }

  // ---- rows in, rows out

  /// Filter, then projections.
  ///
  /// @param filter null = all rows
  /// @param projections null = the input's columns
  record Compute(
      List<OutputColumn> columns,
      PhysicalPlan input,
      @Nullable Expression filter,
      @Nullable List<Expression> projections)
      implements Unary {
    public Compute {
      columns = List.copyOf(columns);
    }
  }

  /// Groups and aggregates. Output: the columns of `groups`, then one for each call. Without group
  /// columns there is exactly one group, also when there is no input.
  ///
  /// @param groupSets grouping sets as subsets of `groups` (places in it); a group column outside
  ///   of the set is NULL. One set with all places is the plain GROUP BY.
  record Aggregate(
      List<OutputColumn> columns,
      PhysicalPlan input,
      List<Integer> groups,
      List<List<Integer>> groupSets,
      List<AggregateCall> calls,
      List<SortKey> presorted)
      implements Incremental {
    public Aggregate(
        List<OutputColumn> columns,
        PhysicalPlan input,
        List<Integer> groups,
        List<List<Integer>> groupSets,
        List<AggregateCall> calls) {
      this(columns, input, groups, groupSets, calls, List.of());
    }

    public Aggregate {
      presorted = List.copyOf(presorted);
      columns = List.copyOf(columns);
      groups = List.copyOf(groups);
      groupSets = Each.map(groupSets, List::copyOf);
      calls = List.copyOf(calls);
    }

    public Aggregate streaming(List<SortKey> inputOrder) {
      return new Aggregate(columns, input, groups, groupSets, calls, inputOrder);
    }
  }

  /// The first phase of an aggregation, which runs at the ranges. They send groups instead of the
  /// scan's rows, each group once for each part of the scan in which it occurs, and the [Aggregate]
  /// above merges them. Output: the columns of the group, then a state for each call.
  ///
  /// @param input a scan, in whose program it runs, or anything else below a [Gather]
  record PartialAggregate(
      List<OutputColumn> columns, PhysicalPlan input, ScanAggregation aggregation)
      implements Unary {
    public PartialAggregate {
      columns = List.copyOf(columns);
    }
  }

  record Sort(PhysicalPlan input, List<SortKey> keys, List<SortKey> presorted)
      implements Incremental {
    public Sort(PhysicalPlan input, List<SortKey> keys) {
      this(input, keys, List.of());
    }

    public Sort {
      presorted = List.copyOf(presorted);
      keys = List.copyOf(keys);
    }
  }

  /// Sort and Limit in one, keeping only `limit + offset` rows.
  record TopN(PhysicalPlan input, List<SortKey> keys, Expression limit, @Nullable Expression offset)
      implements Unary {
    public TopN {
      keys = List.copyOf(keys);
    }
  }

  /// A limit that evaluates to NULL is none.
  ///
  /// @param ties further rows are delivered while they equal the last one by these keys; empty for
  ///   an exact limit
  record Limit(
      PhysicalPlan input,
      @Nullable Expression limit,
      @Nullable Expression offset,
      List<SortKey> ties)
      implements Unary {
    public Limit(PhysicalPlan input, @Nullable Expression limit, @Nullable Expression offset) {
      this(input, limit, offset, List.of());
    }
  }

  /// Window functions of one window. Output: the input's columns, then one for each call. The rows
  /// of a partition come together and in the window's order.
  record Window(
      List<OutputColumn> columns,
      PhysicalPlan input,
      List<Integer> partition,
      List<SortKey> order,
      WindowFrame frame,
      List<WindowCall> calls,
      List<SortKey> presorted)
      implements Incremental {
    public Window {
      presorted = List.copyOf(presorted);
      columns = List.copyOf(columns);
      partition = List.copyOf(partition);
      order = List.copyOf(order);
      calls = List.copyOf(calls);
    }
  }

  // ---- joins and set operations

  /// Join on equality of keys; builds a table from the right input.
  ///
  /// @param leftKeys over the left input
  /// @param rightKeys over the right input alone, of the same types
  /// @param nullEqual for each key whether two NULLs match (IS NOT DISTINCT FROM)
  /// @param condition further condition over both; null = none
  /// @param ordered whether it must keep the order of the left rows; it then stays at the gateway
  ///   and does not spill, as a nested loop does
  record HashJoin(
      List<OutputColumn> columns,
      PhysicalPlan left,
      PhysicalPlan right,
      JoinKind kind,
      List<Expression> leftKeys,
      List<Expression> rightKeys,
      List<Boolean> nullEqual,
      @Nullable Expression condition,
      boolean ordered)
      implements Binary {
    public HashJoin {
      columns = List.copyOf(columns);
      leftKeys = List.copyOf(leftKeys);
      rightKeys = List.copyOf(rightKeys);
      nullEqual = List.copyOf(nullEqual);
    }
  }

  /// Join on equality of columns by which both inputs are ordered, ascending; keeps neither of them
  /// in memory.
  ///
  /// @param kind INNER, LEFT, SEMI or ANTI
  /// @param leftKeys columns of the left input, the first one first
  /// @param rightKeys columns of the right input alone, of the same types
  /// @param condition further condition over both; null = none
  record MergeJoin(
      List<OutputColumn> columns,
      PhysicalPlan left,
      PhysicalPlan right,
      JoinKind kind,
      List<Integer> leftKeys,
      List<Integer> rightKeys,
      @Nullable Expression condition)
      implements Binary {
    public MergeJoin {
      columns = List.copyOf(columns);
      leftKeys = List.copyOf(leftKeys);
      rightKeys = List.copyOf(rightKeys);
    }
  }

  /// Join on any condition (null = cross product); keeps the right input in memory.
  record NestedLoopJoin(
      List<OutputColumn> columns,
      PhysicalPlan left,
      PhysicalPlan right,
      JoinKind kind,
      @Nullable Expression condition)
      implements Binary {
    public NestedLoopJoin {
      columns = List.copyOf(columns);
    }
  }

  /// Joins each input row with the entries of an index whose first key columns have the values that
  /// the keys give. Many input rows are looked up at once. Also the read of base rows behind a
  /// secondary index. It keeps the order of the input.
  ///
  /// @param kind INNER, LEFT, SEMI or ANTI
  /// @param entries how entries are read and tested; its spans are the whole index
  /// @param keys over the input, for the first key columns of the index and of their types
  /// @param places for each key the place of its column in `entries`
  /// @param condition over the columns of input and entries; null = none
  /// @param partners the estimated entries of one key, at least 1
  record LookupJoin(
      List<OutputColumn> columns,
      PhysicalPlan input,
      JoinKind kind,
      IndexScan entries,
      List<Expression> keys,
      List<Integer> places,
      @Nullable Expression condition,
      double partners)
      implements Unary {
    public LookupJoin {
      columns = List.copyOf(columns);
      keys = List.copyOf(keys);
      places = List.copyOf(places);
    }

    /// Whether the first entry of a key is enough to decide an input row.
    public boolean needsOnePartner() {
      return !kind.outputsBothSides()
          && condition == null
          && entries.locking().equals(Locking.NONE);
    }
  }

  /// Runs the right plan again for each left row, whose columns it sees as correlation `id`.
  ///
  /// @param kind INNER, LEFT, SEMI or ANTI
  /// @param unread the left columns that only the right plan reads. They keep their places in the
  ///   joined rows but may hold NULL, so that a document is not copied for each of its elements
  record Apply(
      List<OutputColumn> columns,
      PhysicalPlan left,
      PhysicalPlan right,
      JoinKind kind,
      int id,
      List<Integer> unread)
      implements Binary {
    public Apply {
      columns = List.copyOf(columns);
      unread = List.copyOf(unread);
    }

    public Apply(
        List<OutputColumn> columns, PhysicalPlan left, PhysicalPlan right, JoinKind kind, int id) {
      this(columns, left, right, kind, id, List.of());
    }
  }

  /// UNION, INTERSECT or EXCEPT of inputs with the same column types.
  ///
  /// @param mergeKeys for UNION ALL, as in [Append]
  record SetOperation(
      List<OutputColumn> columns,
      Kind kind,
      boolean all,
      List<PhysicalPlan> inputs,
      List<SortKey> mergeKeys)
      implements PhysicalPlan {
    public SetOperation(
        List<OutputColumn> columns, Kind kind, boolean all, List<PhysicalPlan> inputs) {
      this(columns, kind, all, inputs, List.of());
    }

    public enum Kind {
      UNION,
      INTERSECT,
      EXCEPT
    }

    public SetOperation {
      columns = List.copyOf(columns);
      inputs = List.copyOf(inputs);
    }

    @Override
    public List<PhysicalPlan> children() {
      return inputs;
    }
  }

  /// WITH RECURSIVE: the seed's rows, then again and again what `step` makes of the rows that the
  /// last round added, until there are none.
  ///
  /// @param name by which a [WorkingTable] in the step reads the last round's rows
  /// @param all false: rows that were delivered before are dropped
  record Recursion(
      List<OutputColumn> columns, PhysicalPlan left, PhysicalPlan right, String name, boolean all)
      implements Binary {
    public Recursion {
      columns = List.copyOf(columns);
    }
  }

  /// The rows that the last round of the enclosing [Recursion] added.
  record WorkingTable(List<OutputColumn> columns, String name) implements Leaf {
    public WorkingTable {
      columns = List.copyOf(columns);
    }
  }

  // ---- exchanges

  /// Runs its input once for each range of the scan at its bottom, at the same time and on the
  /// nodes of the ranges. Delivers their rows one range after the other; those of a [Sort] merged.
  /// With a [Shuffle] in place of the scan, the input runs once for each partition.
  ///
  /// @param input a [Sort], [TopN] or [PartialAggregate] of spread rows, or an [Aggregate] of a
  ///   [Shuffle]
  record Gather(Unary input) implements Unary {
    public Gather {
      if (!Distribution.of(input.input()).isSpread()) {
        throw new AssertionError("not spread over ranges: " + input);
      }
    }

    /// Returns the nodes that run at the ranges, from the input down to the scan.
    public List<PhysicalPlan> stages() {
      return Distribution.stages(input);
    }

    /// Returns the inputs of all Shuffles below it, bottom-up, followed by its own input.
    public List<PhysicalPlan> fragments() {
      return fragments(input);
    }

    private static List<PhysicalPlan> fragments(PhysicalPlan root) {
      List<PhysicalPlan> all = new ArrayList<>();
      Distribution.shuffles(root).forEach(shuffle -> all.addAll(fragments(shuffle.input())));
      all.add(root);
      return all;
    }

    public List<Broadcast> broadcasts() {
      return fragments().stream().flatMap(root -> Distribution.broadcasts(root).stream()).toList();
    }
  }

  /// Sends each row of its distributed input to the partition that the hash of its keys selects.
  /// The nodes above it run once for each partition, on different cluster nodes.
  record Shuffle(PhysicalPlan input, List<Expression> keys) implements Unary {
    public Shuffle {
      keys = List.copyOf(keys);
    }
  }

  /// Rows that the gateway computes once and gives to each run of the [Gather] above.
  record Broadcast(PhysicalPlan input) implements Unary {}

  // ---- writing

  /// Adds rows.
  ///
  /// @param row the table row over the input, in the order of [TableLayout#columns]
  /// @param generated what generated columns become, over the new table row
  /// @param references foreign keys of the table
  /// @param referenced foreign keys to the table that ON CONFLICT DO UPDATE may touch
  /// @param returning over the new table row followed by the input row, or with ON CONFLICT by the
  ///   replaced table row; null = no rows, only a count
  record Insert(
      List<OutputColumn> columns,
      PhysicalPlan input,
      TableLayout table,
      List<Expression> row,
      List<RowCheck> checks,
      List<GeneratedValue> generated,
      List<ReferenceCheck> references,
      List<ReferencedKey> referenced,
      @Nullable Conflict conflict,
      @Nullable List<Expression> returning,
      WriteDuties duties)
      implements Unary, Mutation {
    public Insert {
      columns = List.copyOf(columns);
      row = List.copyOf(row);
      checks = List.copyOf(checks);
      generated = List.copyOf(generated);
      references = List.copyOf(references);
      referenced = List.copyOf(referenced);
    }

    /// Whether RETURNING reads the input row, as that of a MERGE may.
    public boolean returnsInput() {
      int width = table.columns().size();
      return returning != null
          && conflict == null
          && Each.any(
              returning,
              value ->
                  ExpressionTree.any(
                      value,
                      it -> it instanceof Expression.Column column && column.index() >= width));
    }

    @Override
    public List<PhysicalPlan> children() {
      return conflict != null && conflict.action() instanceof Conflict.Query(PhysicalPlan query)
          ? List.of(input, query)
          : List.of(input);
    }
  }

  /// Changes rows. The input starts with the old table row, in the order of [TableLayout#columns];
  /// further columns may follow (UPDATE ... FROM).
  ///
  /// @param row the new table row over the input
  /// @param generated what generated columns become, over the new table row
  /// @param references foreign keys of the table whose columns change
  /// @param referenced foreign keys to columns that change
  /// @param returning over `new table row ++ input`; null = only a count
  record Update(
      List<OutputColumn> columns,
      PhysicalPlan input,
      TableLayout table,
      List<Expression> row,
      List<RowCheck> checks,
      List<GeneratedValue> generated,
      List<ReferenceCheck> references,
      List<ReferencedKey> referenced,
      @Nullable List<Expression> returning,
      WriteDuties duties)
      implements Unary, Mutation {
    public Update {
      generated = List.copyOf(generated);
      references = List.copyOf(references);
      referenced = List.copyOf(referenced);
      columns = List.copyOf(columns);
      row = List.copyOf(row);
      checks = List.copyOf(checks);
    }
  }

  /// Removes rows. The input starts with the old table row, as for [Update].
  ///
  /// @param referenced foreign keys to the table
  /// @param returning over the input; null = only a count
  record Delete(
      List<OutputColumn> columns,
      PhysicalPlan input,
      TableLayout table,
      List<ReferencedKey> referenced,
      @Nullable List<Expression> returning,
      WriteDuties duties)
      implements Unary, Mutation {
    public Delete {
      referenced = List.copyOf(referenced);
      columns = List.copyOf(columns);
    }
  }

  /// Changes rows of a partitioned table, in its leaves.
  ///
  /// @param statement as it would be if the table stored rows
  /// @param moves whether an updated row may belong to another leaf
  /// @param firesRowTriggers whether one of the targets has triggers
  /// @param targets by the numbers of the routing
  /// @param leaves those numbers, by the id of the leaf
  /// @param identityErrors by the id of each leaf whose replica identity does not allow the change
  record PartitionedWrite(
      Mutation statement,
      Routing routing,
      boolean moves,
      boolean firesRowTriggers,
      List<PartitionTarget> targets,
      Map<Long, Integer> leaves,
      Map<Long, Supplier<SqlException>> identityErrors)
      implements Unary, Mutation {
    @Override
    public List<OutputColumn> columns() {
      return statement.columns();
    }

    @Override
    public PhysicalPlan input() {
      return statement.input();
    }

    @Override
    public WriteDuties duties() {
      return statement.duties();
    }

    @Override
    public TableLayout table() {
      return statement.table();
    }

    @Override
    public @Nullable List<Expression> returning() {
      return statement.returning();
    }

    /// The place in the table row of the column that tells its leaf.
    public int tableOid() {
      return Each.map(table().columns(), TableColumn::name).indexOf(Partitioning.TABLE_OID);
    }
  }

  /// Steps whose rows are kept, then the body, which reads them ([StoredScan]). All of them see the
  /// data as it was before.
  record WithSteps(List<Step> steps, PhysicalPlan body, Outcome outcome) implements PhysicalPlan {
    public WithSteps {
      steps = List.copyOf(steps);
    }

    @Override
    public List<OutputColumn> columns() {
      return body.columns();
    }

    @Override
    public List<PhysicalPlan> children() {
      List<PhysicalPlan> all = new ArrayList<>(Each.map(steps, Step::plan));
      all.add(body);
      return all;
    }
  }

  /// @param once null unless a row may be changed only once, as in MERGE
  record Step(String name, PhysicalPlan plan, @Nullable Once once) {}

  /// Makes it an error if two rows of a [Step] have equal key columns and an action column above
  /// zero. Columns are indexes into the step's output.
  record Once(int actionColumn, List<Integer> keyColumns) {}

  /// Which part supplies the command tag and the row count of a statement with steps.
  enum Outcome {
    BODY,
    FIRST_STEP,
    MERGE
  }

  /// The rows of a step.
  record StoredScan(List<OutputColumn> columns, String name) implements Leaf {
    public StoredScan {
      columns = List.copyOf(columns);
    }
  }

  /// CTEs and views that are computed once, when the first [CteScan] asks for rows, and the body,
  /// which reads them. A query may read those before it.
  record WithCtes(List<Cte> ctes, PhysicalPlan body) implements PhysicalPlan {
    public WithCtes {
      ctes = List.copyOf(ctes);
    }

    @Override
    public List<OutputColumn> columns() {
      return body.columns();
    }

    @Override
    public List<PhysicalPlan> children() {
      List<PhysicalPlan> all = new ArrayList<>(Each.map(ctes, Cte::plan));
      all.add(body);
      return all;
    }
  }

  record Cte(int id, PhysicalPlan plan) {}

  /// The rows of a [Cte].
  ///
  /// @param rows how many it is expected to have
  record CteScan(List<OutputColumn> columns, int id, String name, double rows) implements Leaf {
    public CteScan {
      columns = List.copyOf(columns);
    }
  }

  // ---- shapes

  sealed interface Leaf extends PhysicalPlan {
    @Override
    default List<PhysicalPlan> children() {
      return List.of();
    }
  }

  sealed interface Unary extends PhysicalPlan {
    PhysicalPlan input();

    /// Those of the input, unless the node has columns of its own.
    @Override
    default List<OutputColumn> columns() {
      return input().columns();
    }

    @Override
    default List<PhysicalPlan> children() {
      return List.of(input());
    }
  }

  /// A node that must see all rows of a group before it delivers one of them. If its input is
  /// sorted already, it works on one group after the other and keeps their order.
  sealed interface Incremental extends Unary {
    /// The order of the input, whose columns are all keys of the node. Without any, the node reads
    /// its whole input first.
    List<SortKey> presorted();
  }

  sealed interface Binary extends PhysicalPlan {
    PhysicalPlan left();

    PhysicalPlan right();

    @Override
    default List<PhysicalPlan> children() {
      return List.of(left(), right());
    }
  }

  sealed interface Mutation extends PhysicalPlan {
    TableLayout table();

    /// Null when it gives only a count.
    @Nullable List<Expression> returning();

    PhysicalPlan input();

    WriteDuties duties();
  }

  /// Whether no part of the plan writes or locks.
  default boolean isReadOnly() {
    return switch (this) {
      case Mutation _ -> false;
      case IndexScan scan -> !scan.locking().locks();
      case PointGet get -> !get.locking().locks();
      case KeyLookup _, LockRows _ -> false;
      default -> Each.all(children(), PhysicalPlan::isReadOnly);
    };
  }

  /// Whether [#tables] has any. It stops at the first.
  default boolean usesTables() {
    return switch (this) {
      case Mutation _,
          IndexScan _,
          PointGet _,
          KeyLookup _,
          LookupJoin _,
          InvertedScan _,
          VectorScan _ ->
          true;
      default -> Each.any(children(), PhysicalPlan::usesTables);
    };
  }

  /// The tables that the plan touches with the versions that it was made for: the plan is stale
  /// when one of them has another version.
  default List<TableVersion> tables() {
    List<TableVersion> found = new ArrayList<>();
    collectTables(this, found);
    return found.stream().distinct().toList();
  }

  private static void collectTables(PhysicalPlan plan, List<TableVersion> found) {
    switch (plan) {
      case Mutation mutation ->
          found.add(new TableVersion(mutation.table().tableId(), mutation.table().version()));
      case IndexScan scan ->
          found.add(new TableVersion(scan.index().tableId(), scan.index().tableVersion()));
      case PointGet get ->
          found.add(new TableVersion(get.index().tableId(), get.index().tableVersion()));
      case KeyLookup lookup ->
          found.add(new TableVersion(lookup.index().tableId(), lookup.index().tableVersion()));
      case LookupJoin join -> collectTables(join.entries(), found);
      case InvertedScan scan -> collectTables(scan.table(), found);
      case VectorScan scan -> collectTables(scan.table(), found);
      default -> {}
    }
    for (PhysicalPlan child : plan.children()) {
      collectTables(child, found);
    }
  }

  record TableVersion(long tableId, long version) {}
}
