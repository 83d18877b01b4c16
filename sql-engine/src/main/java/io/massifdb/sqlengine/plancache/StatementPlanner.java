package io.massifdb.sqlengine.plancache;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.CatalogDependencies;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.execution.write.PointWrite;
import io.massifdb.expression.Expression;
import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.UserCasts;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.pgwire.MessageWriter.Column;
import io.massifdb.planner.Planner;
import io.massifdb.planner.PlannerSettings;
import io.massifdb.planner.Statistics;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlfrontend.system.SystemTables;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.validate.Access;
import io.massifdb.sqlfrontend.validate.Binder;
import io.massifdb.sqlfrontend.validate.BoundStatement;
import io.massifdb.sqlfrontend.validate.RenamedColumn;
import io.massifdb.sqlfrontend.validate.StarColumns;
import io.massifdb.sqlfrontend.validate.StoredRows;
import io.massifdb.sqlfrontend.validate.ValidatedQuery;
import io.massifdb.sqlfrontend.validate.ValidationContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Text to plan: validates and plans queries and changes of rows. Thread-safe. */
public final class StatementPlanner {
  /** Functions that write, though the plan of the query that calls them does not. */
  private static final Pattern LARGE_OBJECTS =
      Pattern.compile(
          "\\b(lo_creat|lo_create|lo_from_bytea|lo_put|lo_unlink|lowrite|lo_truncate|lo_truncate64)\\s*\\(",
          Pattern.CASE_INSENSITIVE);

  private static final UserCasts NO_CASTS = new UserCasts(List.of());

  private final SystemTables systemTables;
  private final Statistics statistics;

  public StatementPlanner(SystemTables systemTables, Statistics statistics) {
    this.systemTables = systemTables;
    this.statistics = statistics;
  }

  public Statistics statistics() {
    return statistics;
  }

  public SystemTables systemTables() {
    return systemTables;
  }

  /**
   * Parses nothing: the tree is used up by the validator.
   *
   * @param given rows that the caller will hand to the executor
   */
  @SuppressWarnings("NullAway") // types that were left open are null in the validator's list too
  public PlannedStatement plan(
      ParsedStatement parsed,
      CatalogSnapshot catalog,
      long databaseId,
      List<String> searchPath,
      List<@Nullable SqlType> parameterTypes,
      PlannerSettings settings,
      @Nullable StoredRows given) {
    CatalogDependencies dependencies = new CatalogDependencies();
    CatalogSnapshot asked = catalog.noting(dependencies);
    ValidationContext plain =
        new ValidationContext(asked, databaseId, searchPath, systemTables, parameterTypes);
    ValidationContext context = given == null ? plain : plain.withStored(given);
    try {
      return casts(asked, databaseId)
          .during(() -> plan(parsed, context, dependencies, new Planner(settings)));
    } catch (RuntimeException | AssertionError e) {
      // Calcite wraps what is thrown below its rules, convertlets and metadata handlers.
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
      ValidationContext context,
      CatalogDependencies dependencies,
      Planner planner) {
    BoundStatement bound = Binder.bind(parsed.statement(), planner.binding(context));
    List<Access> accesses = context.accesses();
    PhysicalPlan plan = planner.plan(bound, context.catalog(), statistics);
    // Constant folding swallows errors, a cancel too: such a plan must not reach the cache.
    Work.checkpoint();
    List<Column> columns = columns(bound, plan, context.catalog());
    Limits.requireResultColumns(columns.size());
    return new PlannedStatement(
        plan,
        columns,
        bound.parameterTypes(),
        plan.isReadOnly() && !writesLargeObjects(parsed.sql()),
        context.catalog().version(),
        dependencies,
        PointWrite.of(plan),
        columns.stream().map(Column::type).toList(),
        dependencies.tables(),
        accesses);
  }

  /** A condition over a value of the type, which it calls VALUE; the value is column 0. */
  public Expression condition(
      String sql, SqlType type, CatalogSnapshot catalog, long databaseId, List<String> searchPath) {
    ValidationContext context =
        new ValidationContext(catalog, databaseId, searchPath, systemTables, List.of());
    return casts(catalog, databaseId)
        .during(() ->
            new Planner(PlannerSettings.DEFAULT)
                .condition(Binder.valueCondition(sql, type, context), catalog, statistics));
  }

  /** The text of a view's query with the columns in place of {@code *}. */
  public String withoutStars(
      String query, CatalogSnapshot catalog, long databaseId, List<String> searchPath) {
    ValidationContext context =
        new ValidationContext(catalog, databaseId, searchPath, systemTables, List.of());
    return casts(catalog, databaseId).during(() -> StarColumns.writtenOut(query, context));
  }

  /**
   * The text of a view's query after a column of the table was renamed; null when it cannot follow.
   */
  public @Nullable String renamed(
      String query,
      TableDescriptor table,
      int columnId,
      CatalogSnapshot after,
      List<String> searchPath) {
    long databaseId = table.databaseId();
    return casts(after, databaseId)
        .during(() ->
            RenamedColumn.in(
                query,
                table,
                columnId,
                new ValidationContext(
                    after.with(table), databaseId, searchPath, systemTables, List.of()),
                new ValidationContext(after, databaseId, searchPath, systemTables, List.of())));
  }

  private static UserCasts casts(CatalogSnapshot catalog, long databaseId) {
    return catalog.database(databaseId).map(DatabaseDescriptor::casts).orElse(NO_CASTS);
  }

  private static List<Column> columns(
      BoundStatement bound, PhysicalPlan plan, CatalogSnapshot catalog) {
    if (bound instanceof BoundStatement.Select select) {
      List<Column> columns = new ArrayList<>();
      for (ValidatedQuery.Column column : select.query().columns()) {
        columns.add(
            new Column(
                column.name(),
                (int) column.tableId(),
                catalog
                    .table(column.tableId())
                    .map(table -> table.columnNumber(column.columnId()))
                    .orElse(column.columnId()),
                column.type(),
                (short) 0));
      }
      return columns;
    }
    List<Column> columns = new ArrayList<>();
    for (OutputColumn column : plan.columns()) {
      columns.add(new Column(column.name(), 0, 0, column.type(), (short) 0));
    }
    return columns;
  }

  private static boolean writesLargeObjects(String sql) {
    String text = sql.toLowerCase(Locale.ROOT);
    return (text.contains("lo_") || text.contains("lowrite")) && LARGE_OBJECTS.matcher(text).find();
  }
}
