package io.massifdb.execution.flow.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.execution.flow.FlowFrame;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.testkit.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShuffleOutputTest {
  private static final List<SqlType> TYPES = List.of(SqlType.INT8);

  private final SpillSpace spill;

  /// Each batch uses up the credit.
  private final ShuffleOutput output = new ShuffleOutput(2, 1);

  private final List<Object> received = new ArrayList<>();
  private int pulls;

  ShuffleOutputTest() throws IOException {
    spill = SpillSpace.open(new SimulatedDisk(), SpillSpace.DEFAULT_LIMIT_BYTES);
  }

  private static Batch batch(long... values) {
    Vector[] columns = Batch.vectors(TYPES, values.length);
    for (long value : values) {
      columns[0].append(value);
    }
    return new Batch(values.length, columns);
  }

  /// Whenever the flow waits, the reader of partition 0 takes a frame.
  private ShuffleOutput.Writer writer() {
    return output.writer(() -> new Backlog(spill, TYPES), _ -> take());
  }

  private FlowFrame take() {
    FlowFrame frame = output.pull(0, pulls++).resultNow();
    frame.batches().forEach(it -> received.add(BatchCodec.decode(it, TYPES).column(0).get(0)));
    return frame;
  }

  private static void add(ShuffleOutput.Writer writer, long from, long to) {
    for (long value = from; value <= to; value++) {
      writer.add(0, batch(value), BatchCodec.encode(batch(value)));
    }
  }

  @Test
  void aFlowWaitsForASlowReader() {
    try (ShuffleOutput.Writer writer = writer()) {
      add(writer, 1, 4);
      assertThat(received).containsExactly(1L, 2L, 3L);
      assertThat(writer.spilledBytes()).isZero();
    }
  }

  @Test
  void itSpillsInsteadWhileAnotherReaderWaits() {
    CompletableFuture<FlowFrame> other = output.pull(1, 0);
    try (ShuffleOutput.Writer writer = writer()) {
      add(writer, 1, 3);
      assertThat(received).isEmpty();
      assertThat(writer.spilledBytes()).isPositive();
      take();
      add(writer, 4, 5);
      writer.finish();
      assertThat(other.resultNow().last()).isTrue();
      assertThat(take().last()).isTrue();
      assertThat(received).containsExactly(1L, 2L, 3L, 4L, 5L);
    }
    assertThat(spill.usedBytes()).isZero();
  }

  /// Nodes of different releases must agree on it.
  @Test
  void thePartitionOfAKeyIsFixed() {
    char[] partitions = new char[16];
    new Partitioner(List.of(new Expression.Column(0, SqlType.INT8)), 3)
        .divide(
            batch(IntStream.range(0, 16).asLongStream().toArray()),
            EvaluationContext.NONE,
            (rows, partition) ->
                IntStream.range(0, rows.size())
                    .forEach(i -> partitions[rows.row(i)] = Character.forDigit(partition, 10)));
    assertThat(new String(partitions)).isEqualTo("1000011211111112");
  }
}
