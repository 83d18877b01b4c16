package io.massifdb.planner.translate;

import com.google.common.collect.MapMaker;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.ConditionOrder;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.PlannerSettings;
import io.massifdb.planner.QueryPlanner;
import io.massifdb.planner.Technique;
import io.massifdb.planner.access.AccessPaths;
import io.massifdb.planner.access.FirstRows;
import io.massifdb.planner.access.IndexExpressions;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.dml.IndexedLayouts;
import io.massifdb.planner.join.LookupTarget;
import io.massifdb.planner.partition.PartitionReads;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.FunctionScan;
import io.massifdb.planner.plan.PhysicalPlan.StoredScan;
import io.massifdb.planner.plan.PhysicalPlan.WorkingTable;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.algebra.TableFunctionOperator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.schema.TransientTable;
import org.jspecify.annotations.Nullable;

/// Where rows come from: tables, tables of the catalogue, functions.
public final class Leaves {
  /// What a scan of a table costs beyond its rows when some of them are to be locked: it conflicts
  /// with all who change others. Lookups are better then, however small the table is.
  public static final double CONFLICT_COST = 50 * JoinCosts.REQUEST;

  /// By the identity of descriptors, which never change. Plans share them, too.
  private static final ConcurrentMap<TableDescriptor, TableLayout> LAYOUTS =
      new MapMaker().weakKeys().makeMap();

  private final CatalogSnapshot catalog;
  private final CardinalityEstimator estimator;
  private final AccessPaths accessPaths;
  private final QueryPlanner queries;
  private final RowGoals goals;

  private final Function<TableDescriptor, Map<Integer, Expression>> indexExpressions;

  public Leaves(
      CatalogSnapshot catalog,
      CardinalityEstimator estimator,
      PlannerSettings settings,
      Function<TableDescriptor, Map<Integer, Expression>> indexExpressions,
      QueryPlanner queries) {
    this.queries = queries;
    this.indexExpressions = indexExpressions;
    this.catalog = catalog;
    this.estimator = estimator;
    this.goals = new RowGoals(estimator, settings.allows(Technique.ROW_GOAL));
    this.accessPaths = new AccessPaths(estimator, settings.allows(Technique.INDEX_SCAN));
  }

  Piece scan(TableScan scan, SortedSet<Integer> needed, List<Expression> conditions) {
    RelOptTable table = scan.getTable();

    if (table.unwrap(TransientTable.class) != null) {
      return RelTranslator.filtered(workingTable(scan), conditions);
    }
    StoredRows stored = table.unwrap(StoredRows.class);
    if (stored != null) {
      return RelTranslator.filtered(
          Piece.identity(new StoredScan(columns(scan), stored.name()), 100), conditions);
    }
    SystemRelation system = table.unwrap(SystemRelation.class);
    if (system == null) {
      throw new AssertionError("neither a table nor a system table: " + table);
    }
    return SystemReads.of(
        system, catalog, RelTranslator.withColumns(needed, conditions), conditions);
  }

  public TableLayout layout(TableDescriptor table) {
    String schema = catalog.schema(table.schemaId()).map(SchemaDescriptor::name).orElse("");
    TableLayout layout = LAYOUTS.computeIfAbsent(table, _ -> TableLayout.of(table, schema));
    return layout.schemaName().equals(schema) ? layout : TableLayout.of(table, schema);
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
        scan instanceof LockingScan locked && !locked.isDeferred()
            ? Locking.of(locked.lock())
            : Locking.NONE;
    Piece rows = read(scan, needed, conditions, locking, first);
    // Only a read by key can test a volatile condition before it locks.
    return rows != null
            && locking.locks()
            && Each.any(conditions, ExpressionTree::isVolatile)
            && !readsByKey(rows.plan())
        ? null
        : rows;
  }

  public static boolean readsByKey(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Leaf
        ? plan instanceof PhysicalPlan.PointGet
        : !(plan instanceof PhysicalPlan.KeyLookup)
            && Each.all(plan.children(), Leaves::readsByKey);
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
    if (!descriptor.isPartitioned()) {
      return stored(descriptor, needed, conditions, locking, first, scan instanceof LockingScan);
    }
    PartitionReads partitions =
        new PartitionReads(
            queries,
            goals,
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

  QueryPlanner queries() {
    return queries;
  }

  /// @param toBeLocked here or by a node above
  private Piece stored(
      TableDescriptor descriptor,
      SortedSet<Integer> needed,
      List<Expression> conditions,
      Locking locking,
      @Nullable FirstRows first,
      boolean toBeLocked) {
    TableLayout layout = layout(descriptor);
    List<ColumnDescriptor> columns = descriptor.publicColumns();
    int[] ordinals = new int[columns.size()];
    Arrays.setAll(ordinals, i -> layout.ordinal(columns.get(i).id()));
    Map<Integer, Expression> generated =
        IndexExpressions.isNeeded(
                descriptor, conditions.isEmpty() && first != null ? first.values() : conditions)
            ? indexExpressions.apply(descriptor)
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
    AccessPaths.Read read =
        new AccessPaths.Read(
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
    double conflicts = toBeLocked && !(plan instanceof PhysicalPlan.PointGet) ? CONFLICT_COST : 0;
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
              catalog)) {
        exact.add(index.condition());
      }
    }
    return exact;
  }

  Piece function(TableFunctionScan scan, RexTranslator rex) {
    RexCall call = (RexCall) scan.getCall();
    TableFunctionOperator operator = (TableFunctionOperator) call.getOperator();
    ResolvedFunction resolved = operator.function();
    List<Expression> arguments = rex.translate(call.getOperands(), List.of());
    List<SqlType> types = RelTranslator.types(scan);
    List<OutputColumn> columns = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      columns.add(new OutputColumn(scan.getRowType().getFieldNames().get(i), types.get(i)));
    }
    PhysicalPlan plan =
        new FunctionScan(
            columns,
            resolved.function(),
            Calls.cast(arguments, resolved.arguments()),
            resolved.result(),
            operator.ordinality());
    return Piece.identity(plan, estimator.rows(plan));
  }

  /// The name in the library of a function in FROM.
  public static String functionName(RexCall call) {
    return ((TableFunctionOperator) call.getOperator()).function().function().name();
  }

  /// By which a recursion and the scans of its working table know each other.
  static String workingTableName(RelOptTable table) {
    return String.join(".", table.getQualifiedName());
  }

  private static Piece workingTable(TableScan scan) {
    return Piece.identity(new WorkingTable(columns(scan), workingTableName(scan.getTable())), 10);
  }

  private static List<OutputColumn> columns(TableScan scan) {
    List<OutputColumn> columns = new ArrayList<>();
    List<SqlType> types = RelTranslator.types(scan);
    for (int i = 0; i < types.size(); i++) {
      columns.add(new OutputColumn(scan.getRowType().getFieldNames().get(i), types.get(i)));
    }
    return columns;
  }
}
