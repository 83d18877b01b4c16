package io.massifdb.expression.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.codec.RowColumn;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.program.ScanProgram.Source;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Numeric;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.port.PackedBytes;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.kvapi.port.ScanEvaluator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// A program makes of a block what it makes of its rows, whoever decoded the block before.
class BlockColumnsTest {
  private static final int ROWS = 500;
  private static final List<KeyColumn> KEY =
      List.of(KeyColumn.descending(SqlType.TEXT), KeyColumn.ascending(SqlType.INT4));
  private static final RowColumn NAME = new RowColumn(2, SqlType.TEXT);
  private static final RowColumn AMOUNT = new RowColumn(3, SqlType.NUMERIC);
  private static final RowColumn LATER = new RowColumn(4, SqlType.INT8, 7L);
  private static final RowLayout OLD = new RowLayout(List.of(NAME, AMOUNT));
  private static final RowLayout NEW = new RowLayout(List.of(NAME, AMOUNT, LATER));

  private final byte[][] keys = new byte[ROWS][];
  private final byte[][] values = new byte[ROWS][];

  BlockColumnsTest() {
    for (int i = 0; i < ROWS; i++) {
      keys[i] = KeyCodec.encode(StorageId.ungrouped(9), 1, KEY, List.of("k" + i % 7, (long) i));
      List<@Nullable Object> row = new ArrayList<>();
      row.add(i % 5 == 0 ? null : "name " + i);
      row.add(Numeric.of(i * 10L, 1));
      values[i] = RowCodec.encode(OLD, row);
    }
  }

  @Test
  void blocksAndRowsGiveTheSame() {
    RowBlock block = block(() -> true);
    for (int round = 0; round < 2; round++) {
      for (RowLayout layout : List.of(OLD, NEW, OLD)) {
        for (int least : new int[] {0, 490, ROWS}) {
          ScanProgram program = program(layout, least);
          assertThat(ofBlock(program, block, 0, ROWS)).isEqualTo(ofRows(program, 0, ROWS));
          assertThat(ofBlock(program, block, 3, 400)).isEqualTo(ofRows(program, 3, 400));
          assertThat(ofBlock(program, block, 495, 497)).isEqualTo(ofRows(program, 495, 497));
        }
      }
    }
    assertThat(block.columnBytes()).isGreaterThan(ROWS * 8L);
  }

  @Test
  void withoutMemoryNothingStays() {
    RowBlock block = block(RowBlock.Memory.NONE);
    ScanProgram program = program(OLD, 0);
    assertThat(ofBlock(program, block, 0, ROWS)).isEqualTo(ofRows(program, 0, ROWS));
    assertThat(block.columnBytes()).isZero();
  }

  @Test
  void theColumnsOfAProgramCanReplaceTheValues() {
    ScanProgram program = program(OLD, 490);
    RowBlock narrow = withoutValues(program);
    assertThat(begin(program).canRead(narrow)).isTrue();
    assertThat(ofBlock(program, narrow, 0, ROWS)).isEqualTo(ofRows(program, 0, ROWS));
    assertThat(ofBlock(program, narrow, 495, 497)).isEqualTo(ofRows(program, 495, 497));
    assertThat(begin(program(NEW, 0)).canRead(narrow)).isFalse();
    assertThat(new ScanProgramEvaluator().begin(program.encode(), 5, true).canRead(narrow))
        .isFalse();

    ScanProgram names =
        new ScanProgram(KEY, OLD, List.of(new Source.ValuePart(0)), null, List.of(), -1);
    assertThat(begin(names).canRead(narrow)).isTrue();
    assertThat(begin(program).canRead(withoutValues(names))).isFalse();
  }

  @Test
  void aMergeCarriesTheColumnsOver() {
    ScanProgram program = program(OLD, 0);
    RowBlock narrow = withoutValues(program);
    values[5] = RowCodec.encode(OLD, List.of("was NULL", Numeric.NAN));
    values[6] = RowCodec.encode(OLD, Arrays.asList(null, null));
    int[] sources = IntStream.range(0, ROWS - 1).toArray();
    sources[5] = ~5;
    sources[6] = ~6;
    RowBlock merged = narrow.merged(block(RowBlock.Memory.NONE), sources, () -> true);
    assertThat(ofBlock(program, merged, 0, ROWS - 1)).isEqualTo(ofRows(program, 0, ROWS - 1));

    values[6] = RowCodec.encode(NEW, List.of("wider", Numeric.NAN, 1L));
    assertThat(narrow.merged(block(RowBlock.Memory.NONE), sources, () -> true).columns()).isNull();
  }

  private RowBlock block(RowBlock.Memory memory) {
    return new RowBlock(
        PackedBytes.of(List.of(keys)), PackedBytes.of(List.of(values)), null, memory);
  }

  private RowBlock withoutValues(ScanProgram program) {
    RowBlock whole = block(() -> true);
    return new RowBlock(whole.keys(), null, begin(program).columnsOf(whole), () -> true);
  }

  private static ScanEvaluator.Evaluation begin(ScanProgram program) {
    return new ScanProgramEvaluator().begin(program.encode(), 0, false);
  }

  /// Rows whose number is at least so high.
  private static ScanProgram program(RowLayout layout, int least) {
    List<Source> columns = new ArrayList<>(List.of(new Source.KeyPart(1), new Source.KeyPart(0)));
    for (int i = 0; i < layout.size(); i++) {
      columns.add(new Source.ValuePart(i));
    }
    Expression number = new Expression.Column(0, SqlType.INT4);
    Expression limit = new Expression.Constant((long) least, SqlType.INT4);
    ResolvedFunction atLeast =
        FunctionLibrary.resolveOrThrow(">=", List.of(SqlType.INT4, SqlType.INT4));
    Expression filter =
        new Expression.Call(atLeast.function(), List.of(number, limit), atLeast.result());
    return new ScanProgram(KEY, layout, columns, filter, List.of(), -1);
  }

  private static List<List<@Nullable Object>> ofBlock(
      ScanProgram program, RowBlock block, int from, int to) {
    ScanEvaluator.Evaluation evaluation = begin(program);
    evaluation.accept(block, from, to);
    return rows(program, evaluation);
  }

  private List<List<@Nullable Object>> ofRows(ScanProgram program, int from, int to) {
    ScanEvaluator.Evaluation evaluation = begin(program);
    for (int i = from; i < to; i++) {
      evaluation.accept(keys[i], values[i]);
    }
    return rows(program, evaluation);
  }

  private static List<List<@Nullable Object>> rows(
      ScanProgram program, ScanEvaluator.Evaluation evaluation) {
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (Batch batch : ScanOutput.batches(evaluation.finish(), program.outputTypes())) {
      for (int i = 0; i < batch.size(); i++) {
        List<@Nullable Object> row = new ArrayList<>();
        for (int column = 0; column < batch.columnCount(); column++) {
          row.add(batch.get(i, column));
        }
        rows.add(row);
      }
    }
    return rows;
  }
}
