package io.massifdb.sqlengine.statement.copy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.state.activity.StatementProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Implements ON_ERROR IGNORE: finds the values that their columns would refuse, and counts and
/// reports their rows. It sees each value before it joins a batch, so every way to load rows works
/// as it does without the option.
final class SkippedRows {
  /// The SQLSTATE classes of input functions. The last two are those of names and of JSON paths.
  private static final Set<String> OF_INPUT = Set.of("22", "23", "3F", "42");

  /// The errors of modifiers and domains. Any other comes from the code of a domain's check.
  private static final Set<SqlState> OF_FITTING =
      Set.of(
          SqlState.STRING_DATA_RIGHT_TRUNCATION,
          new SqlState("22026"),
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          SqlState.NOT_NULL_VIOLATION,
          SqlState.CHECK_VIOLATION);

  private final ErrorOptions options;
  private final CopyTarget target;
  private final EvaluationContext evaluation;
  private final ResultSink results;
  private final StatementProgress progress;

  /// Has null for a column without modifiers and domains.
  private final List<@Nullable CompiledExpression> assignments = new ArrayList<>();

  private long count;

  SkippedRows(
      ErrorOptions options,
      CopyTarget target,
      EvaluationContext evaluation,
      ResultSink results,
      StatementProgress progress) {
    this.progress = progress;
    this.options = options;
    this.target = target;
    this.evaluation = evaluation;
    this.results = results;
    for (SqlType type : target.types()) {
      SqlType plain = type.withoutModifiers();
      assignments.add(
          plain.equals(type)
              ? null
              : Evaluator.compile(
                  new Expression.Cast(new Expression.Column(0, plain), type, false)));
    }
  }

  /// Whether an error in parsing a value is the fault of its text.
  static boolean isAboutInput(SqlException error) {
    return OF_INPUT.contains(error.state().code().substring(0, 2))
        && !error.state().equals(SqlState.INSUFFICIENT_PRIVILEGE);
  }

  /// Whether the value meets the modifiers and the domain of its column.
  boolean fits(int column, @Nullable Object value) {
    CompiledExpression assignment = assignments.get(column);
    if (assignment == null) {
      return true;
    }
    Vector one = Vector.create(target.types().get(column).withoutModifiers(), 1);
    one.append(value);
    try {
      var _ = assignment.evaluate(new Batch(1, new Vector[] {one}), evaluation);
      return true;
    } catch (SqlException e) {
      if (!OF_FITTING.contains(e.state())) {
        throw e;
      }
      return false;
    }
  }

  /// @throws SqlException 22P02 if this row is one too many
  void add(long line, int column, @Nullable String text) {
    count++;
    progress.addSkipped();
    if (options.verbosity() == ErrorOptions.Verbosity.VERBOSE) {
      notice(
          "skipping row due to data type incompatibility at line %d for column \"%s\"%s"
              .formatted(
                  line,
                  target.columns().get(column),
                  text == null ? ": null input" : CopyTarget.shown(text)));
    }
    if (count > options.limit()) {
      SqlException error =
          new SqlException(
              SqlState.INVALID_TEXT_REPRESENTATION,
              "skipped more than REJECT_LIMIT (%d) rows due to data type incompatibility"
                  .formatted(options.limit()));
      throw text == null
          ? target.atNull(error, line, column)
          : target.atColumn(error, line, column, text);
    }
  }

  void report() {
    if (count > 0 && options.verbosity() != ErrorOptions.Verbosity.SILENT) {
      notice(
          count
              + (count == 1 ? " row was" : " rows were")
              + " skipped due to data type incompatibility");
    }
  }

  private void notice(String message) {
    results.notice("NOTICE", "00000", message);
  }
}
