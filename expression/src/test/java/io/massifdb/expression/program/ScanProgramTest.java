package io.massifdb.expression.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.codec.RowColumn;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.codec.SqlFailures;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.port.ScanEvaluator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ScanProgramTest {
  private static final List<KeyColumn> KEY = List.of(KeyColumn.ascending(SqlType.INT4));
  private static final RowLayout LAYOUT =
      new RowLayout(List.of(new RowColumn(2, SqlType.TEXT), new RowColumn(3, SqlType.INT8)));
  private static final List<Source> COLUMNS =
      List.of(new Source.ValuePart(1), new Source.KeyPart(0));

  private static Expression call(String name, Expression left, Expression right) {
    ResolvedFunction resolved =
        FunctionLibrary.resolveOrThrow(name, List.of(left.type(), right.type()));
    return new Expression.Call(resolved.function(), List.of(left, right), resolved.result());
  }

  private static List<List<@Nullable Object>> run(ScanProgram program, long limit) {
    ScanEvaluator.Evaluation evaluation =
        new ScanProgramEvaluator().begin(program.encode(), limit, limit > 0);
    for (long i = 0; i < 3000; i++) {
      evaluation.accept(
          KeyCodec.encode(StorageId.ungrouped(9), 1, KEY, List.of(i)),
          RowCodec.encode(LAYOUT, List.of("row " + i, i * 10)));
    }
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (Batch batch : ScanOutput.batches(evaluation.finish(), program.outputTypes())) {
      for (int i = 0; i < batch.size(); i++) {
        List<@Nullable Object> row = new ArrayList<>();
        for (int c = 0; c < batch.columnCount(); c++) {
          row.add(batch.get(i, c));
        }
        rows.add(row);
      }
    }
    return rows;
  }

  private static List<@Nullable Object> finish(
      ScanEvaluator.Evaluation evaluation, ScanProgram program) {
    List<@Nullable Object> first = new ArrayList<>();
    for (Batch batch : ScanOutput.batches(evaluation.finish(), program.outputTypes())) {
      for (int i = 0; i < batch.size(); i++) {
        first.add(batch.get(i, 0));
      }
    }
    return first;
  }

  private static ScanEvaluator.Evaluation offer(
      ScanEvaluator.Evaluation evaluation, long key, @Nullable Long value) {
    evaluation.accept(
        KeyCodec.encode(StorageId.ungrouped(9), 1, KEY, List.of(key)),
        RowCodec.encode(LAYOUT, Arrays.asList("row " + key, value)));
    return evaluation;
  }

  @Test
  void runsOfOneProgramSeeNothingOfEachOther() {
    Expression key = new Expression.Column(1, SqlType.INT4);
    Expression quotient = call("/", new Expression.Column(0, SqlType.INT8), key);
    Expression filter = call("<", key, new Expression.Constant(9L, SqlType.INT4));
    ScanProgram program = new ScanProgram(KEY, LAYOUT, COLUMNS, filter, List.of(quotient), -1);
    ScanEvaluator programs = new ScanProgramEvaluator();
    for (boolean rowByRow : List.of(false, true, false)) {
      Supplier<ScanEvaluator.Evaluation> begin =
          () -> programs.begin(program.encode(), 0, rowByRow);
      ScanEvaluator.Evaluation done = offer(offer(begin.get(), 1, null), 2, 10L);
      assertThat(finish(done, program)).containsExactly(null, 5L);
      ScanEvaluator.Evaluation unfinished = offer(begin.get(), 1, 7L);
      assertThat(done.rows()).isEqualTo(2);
      assertThatThrownBy(() -> offer(begin.get(), 0, 1L).finish())
          .isInstanceOf(ScanEvaluator.ProgramFailure.class);
      assertThat(finish(offer(offer(begin.get(), 3, 9L), 9, 9L), program)).containsExactly(3L);
      assertThat(finish(begin.get(), program)).isEmpty();
      assertThat(finish(unfinished, program)).containsExactly(7L);
    }
  }

  @Test
  void onlyAShortRunLeavesItsCompiledScan() {
    ScanPool pool =
        new ScanPool(new ScanProgram(KEY, LAYOUT, COLUMNS, null, List.of(), -1), new ScanContext());
    CompiledScan spare = pool.take(false);
    pool.giveBack(spare, 0, 0, 0);
    offer(new ScanEvaluation(pool, 0, false), 1, 1L).finish();
    assertThat(pool.take(false)).isSameAs(spare);
    pool.giveBack(spare, 0, 0, 0);
    ScanEvaluation large = new ScanEvaluation(pool, 0, false);
    for (long key = 0; key < 3000; key++) {
      offer(large, key, key);
    }
    large.finish();
    assertThat(pool.take(false)).isNotSameAs(spare);
  }

  @Test
  void filtersAndProjects() {
    Expression value = new Expression.Column(0, SqlType.INT8);
    Expression key = new Expression.Column(1, SqlType.INT4);
    ScanProgram program =
        new ScanProgram(
            KEY,
            LAYOUT,
            COLUMNS,
            call(">=", key, new Expression.Constant(2998L, SqlType.INT4)),
            List.of(call("+", value, key)),
            -1);
    assertThat(run(program, 0)).containsExactly(List.of(32978L), List.of(32989L));
  }

  @Test
  void withoutFilterAllColumnsComeInBatches() {
    ScanProgram program = new ScanProgram(KEY, LAYOUT, COLUMNS, null, List.of(), -1);
    assertThat(run(program, 0)).hasSize(3000).last().isEqualTo(List.of(29990L, 2999L));
    assertThat(run(program, 5)).hasSize(5);
  }

  @Test
  void rowsWithoutAPartnerInAJoinAreLeftOut() {
    ScanProgram all = new ScanProgram(KEY, LAYOUT, COLUMNS, null, List.of(), -1);
    KeyFilter partners = Objects.requireNonNull(KeyFilter.of(numbers(7L, null, 2900L)));
    ScanProgram program = all.joining(List.of(new ScanProgram.JoinKey(1, partners)));
    assertThat(run(program, 0)).containsExactly(List.of(70L, 7L), List.of(29000L, 2900L));
  }

  private static Vector numbers(@Nullable Long... values) {
    Vector vector = Vector.create(SqlType.INT4, values.length);
    Arrays.asList(values).forEach(vector::append);
    return vector;
  }

  @Test
  void errorsOfTheProgramKeepTheirState() {
    Expression key = new Expression.Column(1, SqlType.INT4);
    Expression zero = new Expression.Constant(0L, SqlType.INT4);
    ScanProgram program =
        new ScanProgram(KEY, LAYOUT, COLUMNS, call("=", call("/", key, zero), zero), List.of(), -1);
    assertThatThrownBy(() -> run(program, 0))
        .isInstanceOfSatisfying(
            ScanEvaluator.ProgramFailure.class,
            failure ->
                assertThat(SqlFailures.decode(failure.error()).state())
                    .isEqualTo(SqlState.DIVISION_BY_ZERO));
  }
}
