package io.massifdb.sqlfrontend.bind;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.dml.StatementBinder;
import io.massifdb.sqlfrontend.bind.dml.TableExpressions;
import io.massifdb.sqlfrontend.bind.dml.TriggerCondition;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.BoundStatement.RowExpressions;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.plan.RelOptCluster;
import org.jspecify.annotations.Nullable;

/// Binds statements and stored expressions. Errors are [SqlException]s with PostgreSQL's SQLSTATE,
/// message and position.
public final class Binder {
  private final BindContext context;
  private final RelOptCluster cluster;
  private final Resolutions resolutions;

  public Binder(BindContext context, RelOptCluster cluster) {
    this(context, cluster, Resolutions.NONE);
  }

  /// @param resolutions is told what each name and constant of the tree means
  public Binder(BindContext context, RelOptCluster cluster, Resolutions resolutions) {
    this.context = context;
    this.cluster = cluster;
    this.resolutions = resolutions;
  }

  /// @param parameterTypes of `$1`, `$2` …: given or inferred
  /// @param accesses what whoever runs the statement must be allowed to do
  /// @param callsWritingFunction whether it writes by a function, though its plan may only read
  public record Bound(
      BoundStatement statement,
      List<SqlType> parameterTypes,
      List<Access> accesses,
      boolean callsWritingFunction) {}

  /// Binds a query, INSERT, UPDATE, DELETE or MERGE.
  public Bound bind(Statement statement) {
    return bind(statement, context);
  }

  private Bound bind(Statement statement, BindContext given) {
    Binding binding = new Binding(given, cluster, resolutions);
    BoundStatement bound = guarded(binding, scope -> StatementBinder.bind(statement, scope));
    List<SqlType> types = binding.parameters().all();
    return binding.parameters().wereInferred()
        ? bind(statement, given.withParameterTypes(new ArrayList<>(types)))
        : new Bound(bound, types, binding.accesses(), binding.callsWritingFunction());
  }

  /// An expression of a definition: a default, a check, a generated column, an index's key.
  ///
  /// @param table over whose row it is computed; null when it may name no column
  /// @param column whose value it becomes; null when it keeps its type
  public RowExpressions expression(
      Expr expression,
      Clause clause,
      @Nullable TableDescriptor table,
      @Nullable ColumnDescriptor column) {
    return guarded(
        new Binding(context, cluster, resolutions),
        scope -> TableExpressions.bind(expression, clause, table, column, scope));
  }

  /// The value of a generated column over the row of its table.
  public RowExpressions generatedValue(TableDescriptor table, ColumnDescriptor column) {
    Expr value = SqlParser.parseExpression(requireNonNull(column.defaultSql())).node();
    return expression(value, Clause.GENERATED, table, column);
  }

  /// The stored WHEN of a trigger, over the table's old row and its new one.
  public RowExpressions triggerCondition(TableDescriptor table, String sql) {
    return guarded(
        new Binding(context, cluster, resolutions),
        scope -> TriggerCondition.bind(table, sql, scope));
  }

  /// Binds the table's generated columns and check constraints.
  public BoundStatement.NewRow newRow(TableDescriptor table) {
    return TableExpressions.newRow(table, new Binding(context, cluster, resolutions));
  }

  /// The condition of a domain; the input row's one column is VALUE.
  public RowExpressions valueCondition(Expr condition, SqlType type) {
    return guarded(
        new Binding(context, cluster, resolutions),
        scope -> TableExpressions.valueCondition(condition, type, scope));
  }

  private static <T> T guarded(Binding binding, java.util.function.Function<Scope, T> work) {
    Supplier<T> whole = () -> work.apply(Scope.root(binding, binding.user()));
    try {
      return binding.resolutions().areOfStored() || binding.context().variables().areOfStoredBody()
          ? binding.ofStored(whole)
          : whole.get();
    } catch (StackOverflowError e) {
      throw new SqlException(SqlState.STATEMENT_TOO_COMPLEX, "stack depth limit exceeded");
    }
  }
}
