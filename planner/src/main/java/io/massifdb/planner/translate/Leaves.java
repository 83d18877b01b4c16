package io.massifdb.planner.translate;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.ConditionOrder;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.access.AccessPaths;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.cost.PlanCosts;
import io.massifdb.planner.index.IndexExpressions;
import io.massifdb.planner.index.IndexedLayouts;
import io.massifdb.planner.index.TableRead;
import io.massifdb.planner.partition.PartitionReads;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.LookupTarget;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.piece.RowGoals;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.FunctionScan;
import io.massifdb.planner.plan.PhysicalPlan.StoredScan;
import io.massifdb.planner.plan.PhysicalPlan.WorkingTable;
import io.massifdb.planner.rex.RexTranslator;
import io.massifdb.planner.rex.TableDefinitions;
import io.massifdb.planner.scalar.Calls;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import io.massifdb.sqlfrontend.algebra.PastTable;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.algebra.TableFunctionOperator;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.schema.TransientTable;
import org.jspecify.annotations.Nullable;

/// Translates the leaves of the algebra: tables, system tables and functions.
public final class Leaves {

  private final CardinalityEstimator estimator;
  private final AccessPaths accessPaths;
  private final TableDefinitions definitions;
  private final RowGoals goals;

  public Leaves(
      TableDefinitions definitions, CardinalityEstimator estimator, PlannerSettings settings) {
    this.definitions = definitions;

    this.estimator = estimator;
    this.goals = new RowGoals(estimator, settings.allows(Technique.ROW_GOAL));
    this.accessPaths = new AccessPaths(estimator, settings.allows(Technique.INDEX_SCAN));
  }

  Piece scan(TableScan scan, SortedSet<Integer> needed, List<Expression> conditions) {
    RelOptTable table = scan.getTable();

    if (table.unwrap(TransientTable.class) != null) {
      return workingTable(scan).filtered(conditions);
    }
    StoredRows stored = table.unwrap(StoredRows.class);
    if (stored != null) {
      return Piece.identity(new StoredScan(RelTypes.columns(scan), stored.name()), 100)
          .filtered(conditions);
    }
    PastTable past = table.unwrap(PastTable.class);
    if (past != null) {
      return new PastScan(past)
          .plan(ExpressionTree.withColumns(needed, conditions), conditions, estimator);
    }
    SystemRelation system = table.unwrap(SystemRelation.class);
    if (system == null) {
      throw new AssertionError("neither a table nor a system table: " + table);
    }
    return SystemReads.of(
        system, definitions.catalog(), ExpressionTree.withColumns(needed, conditions), conditions);
  }

  public static boolean isStored(TableScan scan) {
    return scan.getTable().unwrap(TableDescriptor.class) != null;
  }

  /// @param first null = all rows, in any order
  /// @return null if the read would lock rows that it does not deliver
  @Nullable Piece table(
      TableScan scan,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows first) {

    Locking locking =
        switch (scan) {
          case LockingScan it when it.isDeferred() -> Locking.of(it.lock()).ofCandidates();
          case LockingScan it -> Locking.of(it.lock());
          default -> Locking.NONE;
        };
    Piece rows = read(scan, needed, conditions, locking, first);
    // Only a read by key can test a volatile condition before it locks.
    return rows != null
            && locking.locks()
            && Each.any(conditions, ExpressionTree::isVolatile)
            && !PlanCosts.readsByKey(rows.plan())
        ? null
        : rows;
  }

  /// The rows of a table that the node right above locks.
  ///
  /// @param first null = in any order
  Piece candidates(
      LockingScan scan,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      @Nullable FirstRows first) {
    return Objects.requireNonNull(
        read(scan, needed, conditions, Locking.of(scan.lock()).ofCandidates(), first));
  }

  private @Nullable Piece read(
      TableScan scan,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      Locking locking,
      @Nullable FirstRows first) {
    TableDescriptor descriptor = scan.getTable().unwrapOrThrow(TableDescriptor.class);

    if (!descriptor.hasLeaves()) {
      return stored(descriptor, needed, conditions, locking, first, scan instanceof LockingScan);
    }
    PartitionReads partitions =
        new PartitionReads(
            definitions,
            goals,
            estimator.statistics(),
            descriptor,
            (leaf, columns, tests, locks, some) ->
                stored(leaf, columns, tests, locks, some, false));
    if (first != null) {
      return partitions.first(needed, conditions, locking, first);
    }
    return partitions.read(needed, conditions, locking);
  }

  public RowGoals goals() {
    return goals;
  }

  TableDefinitions definitions() {
    return definitions;
  }

  /// @param toBeLocked whether the rows are locked, here or by a node above
  private Piece stored(
      TableDescriptor descriptor,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      Locking locking,
      @Nullable FirstRows first,
      boolean toBeLocked) {
    TableLayout layout = definitions.layout(descriptor);
    List<ColumnDescriptor> columns = descriptor.publicColumns();
    int[] ordinals = new int[columns.size()];
    Arrays.setAll(ordinals, i -> layout.ordinal(columns.get(i).id()));
    Map<Integer, Expression> generated =
        IndexExpressions.isNeeded(
                descriptor, conditions.isEmpty() && first != null ? first.values() : conditions)
            ? IndexExpressions.of(descriptor, definitions)
            : Map.of();
    List<Integer> output = Each.map(needed, column -> ordinals[column]);
    UnaryOperator<Expression> ofTable =
        value ->
            IndexExpressions.replace(
                ExpressionTree.mapColumns(value, column -> ordinals[column]), layout, generated);
    // A volatile condition keeps its place, which decides how often it is called.
    List<Expression> conjuncts =
        Each.map(
            Each.any(conditions, ExpressionTree::isVolatile)
                ? conditions
                : ConditionOrder.harmlessFirst(conditions),
            ofTable);
    TableRead read =
        new TableRead(
            layout,
            output,
            conjuncts,
            locking,
            generated,
            exactPredicates(descriptor, layout, generated));
    int[] positions = new int[ordinals.length];
    Arrays.fill(positions, Piece.ABSENT);
    int place = 0;
    for (int column : needed) {
      positions[column] = place++;
    }
    if (first != null) {
      PhysicalPlan plan = accessPaths.first(read, first.map(ofTable));
      return new Piece(plan, positions, Math.max(1, estimator.rows(plan)));
    }
    AccessPaths.Planned planned = accessPaths.plan(read);
    PhysicalPlan plan = planned.plan();
    double conflicts =
        toBeLocked && !(plan instanceof PhysicalPlan.PointGet) ? JoinCosts.CONFLICT_COST : 0;
    SortedMap<Integer, Integer> shown = new TreeMap<>();
    needed.forEach(column -> shown.put(column, ordinals[column]));
    LookupTarget lookup =
        locking.locks() ? null : new LookupTarget(read, shown, planned.cost() + conflicts);
    return new Piece(plan, positions, estimator.rows(plan), lookup);
  }

  private Set<Integer> exactPredicates(
      TableDescriptor table, TableLayout layout, Map<Integer, Expression> generated) {
    if (generated.isEmpty()) {
      return Set.of();
    }
    Set<Integer> exact = new HashSet<>();
    for (IndexLayout index : layout.secondaries()) {
      Expression predicate = generated.get(index.condition());
      if (predicate != null
          && IndexedLayouts.isRepeatable(
              table,
              table.column(layout.columns().get(index.condition()).id()),
              predicate,
              definitions.catalog())) {
        exact.add(index.condition());
      }
    }
    return Collections.unmodifiableSet(exact);
  }

  Piece function(TableFunctionScan scan, RexTranslator rex) {
    RexCall call = (RexCall) scan.getCall();
    TableFunctionOperator operator = (TableFunctionOperator) call.getOperator();
    ResolvedFunction resolved = operator.function();
    List<Expression> arguments = rex.translate(call.getOperands(), List.of());
    List<OutputColumn> columns = RelTypes.columns(scan);
    PhysicalPlan plan =
        new FunctionScan(
            columns,
            resolved.function(),
            Calls.cast(arguments, resolved.arguments()),
            resolved.result(),
            operator.ordinality());
    return Piece.identity(plan, estimator.rows(plan));
  }

  public static String functionName(RexCall call) {
    return ((TableFunctionOperator) call.getOperator()).function().function().name();
  }

  /// Returns the name that links a recursion to the scans of its working table.
  static String workingTableName(RelOptTable table) {
    return String.join(".", table.getQualifiedName());
  }

  private static Piece workingTable(TableScan scan) {
    return Piece.identity(
        new WorkingTable(RelTypes.columns(scan), workingTableName(scan.getTable())), 10);
  }
}
