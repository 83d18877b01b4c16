package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.CatalogDependencies;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.execution.operator.PlanParts;
import io.massifdb.execution.write.fastpath.PointWrite;
import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.planner.Planner;
import io.massifdb.planner.effects.EvaluationOrder;
import io.massifdb.planner.peek.Guard;
import io.massifdb.planner.peek.Peeking;
import io.massifdb.planner.peek.RunValues;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.planner.statistics.TableStatistics;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.bind.Binder;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.context.PastMoments;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.systemcatalog.SystemTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Binds and plans queries and DML statements. Thread-safe.
public final class StatementPlanner {
  private static final UserCasts NO_CASTS = new UserCasts(List.of());

  /// Far more rows than the planner assumes of the rows that a statement is given. With equal sizes
  /// it would scan a partitioned table for each batch of keys.
  private static final TableStatistics LARGE = TableStatistics.ofRows(100_000_000);

  private final SystemTables systemTables;
  private final Statistics statistics;

  public StatementPlanner(SystemTables systemTables, Statistics statistics) {
    this.systemTables = systemTables;
    this.statistics = statistics;
  }

  /// Returns a planner that takes every table for a large one.
  public StatementPlanner withoutStatistics() {
    return new StatementPlanner(systemTables, _ -> LARGE);
  }

  public Statistics statistics() {
    return statistics;
  }

  public SystemTables systemTables() {
    return systemTables;
  }

  /// Makes a plan for these values. It may run only with values that pass its guard.
  ///
  /// @param user the user whose policies apply; null for none
  /// @param given rows that the caller will pass to the executor
  /// @param dependencies receives what the planner looks up, even if it fails
  public PlannedStatement plan(
      ParsedStatement parsed,
      CatalogSnapshot catalog,
      long databaseId,
      List<String> searchPath,
      List<@Nullable SqlType> parameterTypes,
      PlannerSettings settings,
      @Nullable Rights user,
      @Nullable StoredRows given,
      Variables variables,
      CatalogDependencies dependencies,
      RunValues values,
      PastMoments past) {
    CatalogSnapshot asked = catalog.trackingDependencies(dependencies);
    BindContext context =
        new BindContext(
            asked,
            databaseId,
            searchPath,
            systemTables,
            parameterTypes,
            given,
            variables,
            user,
            user,
            past);
    try (Span _ = Span.child("plan")) {
      return casts(asked, databaseId)
          .during(
              () -> plan(parsed, catalog, context, dependencies, new Planner(settings), values));
    } catch (RuntimeException | AssertionError e) {
      // Calcite wraps what is thrown below its rules and metadata handlers.
      for (Throwable cause = e; cause != null; cause = cause.getCause()) {
        if (cause instanceof SqlException error) {
          throw error;
        }
        if (cause instanceof VirtualMachineError error) {
          throw error;
        }
      }
      throw e;
    }
  }

  private PlannedStatement plan(
      ParsedStatement parsed,
      CatalogSnapshot catalog,
      BindContext context,
      CatalogDependencies dependencies,
      Planner planner,
      RunValues values) {
    Binder.Bound bound = planner.binder(context).bind(parsed.statement());
    UsedStatistics used = new UsedStatistics(statistics);
    Peeking peeking = new Peeking(values);
    PhysicalPlan plan =
        peeking.during(() -> planner.plan(bound.statement(), context.catalog(), used));
    Guard guard = peeking.guard();
    boolean isKeyed = KeyedPlans.isKeyed(plan);
    EvaluationOrder order =
        EvaluationOrder.of(
            plan,
            new RoutineEffects(context.catalog(), context.databaseId(), context.searchPath()),
            parsed.statement() instanceof Utility.DeclareCursor);
    // Constant folding swallows errors, including a cancel. Such a plan must not reach the cache.
    Work.checkpoint();
    List<Column> columns = columns(bound.statement(), plan, context.catalog());
    Limits.requireResultColumns(columns.size());
    List<SqlType> types = Each.map(columns, Column::type);
    boolean readOnly = plan.isReadOnly() && !bound.callsWritingFunction();
    Set<Long> tables = dependencies.tables();
    return new PlannedStatement(
        plan,
        columns,
        bound.parameterTypes(),
        readOnly,
        context.catalog().version(),
        dependencies,
        bound.callsWritingFunction() ? null : PointWrite.of(plan),
        types,
        bound.statement() instanceof BoundStatement.Select select
            ? Each.map(select.query().columns(), Heading::declaredType)
            : types,
        tables,
        PlanLocks.of(plan, bound.accesses(), tables, catalog),
        bound.accesses(),
        PlainReads.of(plan, bound.callsWritingFunction()),
        order,
        new PlanParts(),
        isKeyed ? UsedStatistics.NONE : used.under(catalog),
        new PlanVariants(guard, !isKeyed && !guard.answers().isEmpty()));
  }

  /// Compiles a condition that refers to a value of the type as VALUE. The value is column 0.
  public Expression condition(
      String sql, SqlType type, CatalogSnapshot catalog, long databaseId, List<String> searchPath) {
    Planner planner = new Planner(PlannerSettings.DEFAULT);
    Binder binder =
        planner.binder(BindContext.of(catalog, databaseId, searchPath, SystemTables.standard()));
    Expr condition = SqlParser.parseExpression(sql).node();
    return casts(catalog, databaseId)
        .during(
            () -> planner.condition(binder.valueCondition(condition, type), catalog, statistics));
  }

  /// The table's layout with the expressions of its indexes, from which entries can be computed.
  public TableLayout indexedLayout(TableDescriptor table, CatalogSnapshot catalog) {
    return casts(catalog, table.databaseId())
        .during(() -> new Planner(PlannerSettings.DEFAULT).indexedLayout(table, catalog));
  }

  public void requireSessionFree(
      TableDescriptor table, ColumnDescriptor column, CatalogSnapshot catalog) {
    var _ =
        casts(catalog, table.databaseId())
            .during(() -> {
              new Planner(PlannerSettings.DEFAULT).requireSessionFree(table, column, catalog);
              return column;
            });
  }

  /// A publication's stored row filter, over the table's public columns.
  public Expression rowFilter(String sql, TableDescriptor table, CatalogSnapshot catalog) {
    Planner planner = new Planner(PlannerSettings.DEFAULT);
    Binder binder =
        planner.binder(
            BindContext.of(catalog, table.databaseId(), List.of(), SystemTables.standard()));
    Expr filter = SqlParser.parseExpression(sql).node();
    return planner.condition(
        binder.expression(filter, Clause.CHECK, table, null), catalog, statistics);
  }

  /// A stored expiration expression, over the table's public columns.
  public Expression expiration(String sql, TableDescriptor table, CatalogSnapshot catalog) {
    Planner planner = new Planner(PlannerSettings.DEFAULT);
    Binder binder =
        planner.binder(
            BindContext.of(catalog, table.databaseId(), List.of(), SystemTables.standard()));
    Expr time = SqlParser.parseExpression(sql).node();
    return casts(catalog, table.databaseId())
        .during(() ->
            planner.condition(
                binder.expression(time, Clause.TTL, table, null), catalog, statistics));
  }

  private static UserCasts casts(CatalogSnapshot catalog, long databaseId) {
    return catalog.database(databaseId).map(DatabaseDescriptor::casts).orElse(NO_CASTS);
  }

  private static List<Column> columns(
      BoundStatement bound, PhysicalPlan plan, CatalogSnapshot catalog) {
    List<Heading> headings = bound.columns();
    List<Column> columns = new ArrayList<>();
    if (headings == null) {
      for (OutputColumn column : plan.columns()) {
        columns.add(new Column(column.name(), 0, 0, column.type(), (short) 0));
      }
      return columns;
    }
    for (Heading column : headings) {
      Heading.Origin origin = Objects.requireNonNullElse(column.origin(), new Heading.Origin(0, 0));
      int number =
          catalog
              .table(origin.tableId())
              .map(table -> table.columnNumber(origin.columnId()))
              .orElse(origin.columnId());
      // The fields of a routine's record variable take COLLATE "C" from here.
      SqlType type = column.declaredType();
      columns.add(new Column(column.name(), (int) origin.tableId(), number, type, (short) 0));
    }
    return columns;
  }
}
