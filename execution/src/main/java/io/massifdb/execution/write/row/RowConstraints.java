package io.massifdb.execution.write.row;

import io.massifdb.catalog.layout.TableColumn;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlException.Subject;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.RowCheck;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Tests new table rows against policies, NOT NULL and CHECK, in this order.
public final class RowConstraints {
  /// Runs the sub-query of a check. The executor does so, and it stands above the operators.
  public interface Queries {
    /// Whether the query finds a row, given the rows that it reads under that name.
    boolean findsRow(PhysicalPlan query, ExecutionContext context, String name, RowSpool rows);
  }

  private static final int VALUE_CHARACTERS_MAX = 64;

  private final TableLayout table;
  private final List<RowCheck> checks;
  private final List<CompiledExpression> conditions = new ArrayList<>();
  private final Queries queries;
  private final ExecutionContext execution;
  private final EvaluationContext context;

  public RowConstraints(
      TableLayout table, List<RowCheck> checks, Queries queries, ExecutionContext context) {
    this(table, checks, CheckKind.POLICY_AFTER_CONFLICT, queries, context);
  }

  private RowConstraints(
      TableLayout table,
      List<RowCheck> all,
      CheckKind others,
      Queries queries,
      ExecutionContext execution) {
    this.table = table;
    this.checks = Each.filter(all, it -> it.kind() != others);
    this.queries = queries;
    this.execution = execution;
    this.context = execution.evaluation();
    for (RowCheck check : checks) {
      conditions.add(Evaluator.compile(check.condition()));
    }
  }

  public static RowConstraints afterConflict(
      TableLayout table, List<RowCheck> checks, Queries queries, ExecutionContext context) {
    return new RowConstraints(table, checks, CheckKind.POLICY, queries, context);
  }

  public void test(Batch rows) {
    testChecks(rows, true);
    for (int i = 0; i < rows.size(); i++) {
      testNotNull(rows, i);
    }
    testChecks(rows, false);
  }

  /// Tests the checks only, without policies and NOT NULL.
  public void testChecks(Batch rows) {
    testChecks(rows, false);
  }

  private void testChecks(Batch rows, boolean ofPolicies) {
    for (int c = 0; c < checks.size(); c++) {
      RowCheck check = checks.get(c);
      if (check.kind().isPolicy() != ofPolicies) {
        continue;
      }
      RowCheck.Query query = check.query();
      if (query != null) {
        if (findsRow(query, rows)) {
          throw violation(check, null);
        }
        continue;
      }
      LongVector truth = (LongVector) conditions.get(c).evaluate(rows, context);
      for (int i = 0; i < rows.size(); i++) {
        int row = rows.row(i);
        if (!truth.isNull(row) && !truth.getBoolean(row)) {
          throw violation(check, failingRow(rows, i)).showing(table.shown(shownOrdinals()));
        }
      }
    }
  }

  private boolean findsRow(RowCheck.Query query, Batch rows) {
    try (RowSpool spool =
        new RowSpool(Each.map(query.row(), Expression::type), execution.workspace())) {
      spool.append(
          new Batch(
              rows.rowCount(),
              new Expressions(query.row()).evaluate(rows, context),
              rows.selection(),
              rows.size()));
      return queries.findsRow(query.plan(), execution, RowCheck.Query.ROWS, spool);
    }
  }

  private void testNotNull(Batch rows, int i) {
    for (int c = 0; c < table.columns().size(); c++) {
      TableColumn column = table.columns().get(c);
      if (column.rejectsNull()
          && column.state().isWritten()
          && rows.column(c).isNull(rows.row(i))) {
        throw nullIn(column.name(), failingRow(rows, i)).showing(table.shown(shownOrdinals()));
      }
    }
  }

  private SqlException nullIn(String column, @Nullable String detail) {
    return new SqlException(
            SqlState.NOT_NULL_VIOLATION,
            "null value in column \"%s\" of relation \"%s\" violates not-null constraint"
                .formatted(column, table.name()),
            detail,
            null)
        .withSubject(new Subject(table.schemaName(), table.name(), column, null));
  }

  private SqlException violation(RowCheck check, @Nullable String detail) {
    return switch (check.kind()) {
      case POLICY, POLICY_AFTER_CONFLICT ->
          new SqlException(SqlState.INSUFFICIENT_PRIVILEGE, check.name());
      case PARTITION ->
          new SqlException(
                  SqlState.CHECK_VIOLATION,
                  "new row for relation \"" + table.name() + "\" violates partition constraint",
                  detail,
                  null)
              .withSubject(new Subject(table.schemaName(), table.name(), null, null));
      case NOT_NULL -> nullIn(check.name(), detail);
      case ROUTED -> new SqlException(SqlState.FEATURE_NOT_SUPPORTED, check.name());
      case VIEW ->
          new SqlException(
                  SqlState.WITH_CHECK_OPTION_VIOLATION,
                  "new row violates check option for view \"" + check.name() + "\"",
                  detail,
                  null)
              .withSubject(new Subject(table.schemaName(), table.name(), null, null));
      case CONSTRAINT ->
          new SqlException(
                  SqlState.CHECK_VIOLATION,
                  "new row for relation \"%s\" violates check constraint \"%s\""
                      .formatted(table.name(), check.name()),
                  detail,
                  null)
              .withSubject(new Subject(table.schemaName(), table.name(), null, check.name()));
    };
  }

  private List<Integer> shownOrdinals() {
    List<TableColumn> columns = table.columns();
    return IntStream.range(0, columns.size())
        .filter(c -> columns.get(c).state().isPublic() && !columns.get(c).hidden())
        .boxed()
        .toList();
  }

  private String failingRow(Batch rows, int i) {
    List<String> texts = new ArrayList<>();
    for (int c : shownOrdinals()) {
      Object value = rows.get(i, c);
      SqlType type = table.columns().get(c).type();
      String absent = table.columns().get(c).virtual() ? "virtual" : "null";
      texts.add(value == null ? absent : cut(TextFormat.format(value, type, context)));
    }
    return "Failing row contains (" + String.join(", ", texts) + ").";
  }

  private static @Nullable String cut(String text) {
    if (text.codePointCount(0, text.length()) <= VALUE_CHARACTERS_MAX) {
      return text;
    }
    return text.substring(0, text.offsetByCodePoints(0, VALUE_CHARACTERS_MAX)) + "...";
  }
}
