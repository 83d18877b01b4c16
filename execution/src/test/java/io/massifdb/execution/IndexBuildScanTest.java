package io.massifdb.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.bulk.BulkServices;
import io.massifdb.execution.bulk.IndexBuild;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.testkit.SimulatedDisk;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

/// Counts the bytes that the ranges send for an index build.
class IndexBuildScanTest implements IndexBuild.Listener {
  private static final int ROWS = 20_000;
  private static final long INGEST_BYTES_MIN = 256 << 10;

  private final QueryHarness database = new QueryHarness();
  private long bytesSent;
  private long rowsReported;

  @Test
  void theRangesSendOnlyTheColumnsOfTheIndex() throws IOException {
    database.run(
        """
        CREATE TABLE t (id int PRIMARY KEY, s text, filler text);
        INSERT INTO t SELECT i, md5(i::text), repeat('x', 200) FROM generate_series(1, %d) i;
        CREATE INDEX ON t (s)
        """
            .formatted(ROWS));
    TableDescriptor table =
        database.catalog().relations().stream()
            .filter(TableDescriptor.class::isInstance)
            .map(TableDescriptor.class::cast)
            .findAny()
            .orElseThrow();
    BulkServices services =
        new BulkServices(
            proxy(TransactionCoordinator.class, (_, _, _) -> INGEST_BYTES_MIN),
            new MemoryBudget(1 << 20, 1 << 20, new MemoryPool(Long.MAX_VALUE)),
            SpillSpace.open(new SimulatedDisk(), SpillSpace.DEFAULT_LIMIT_BYTES),
            EvaluationContext.NONE,
            () -> {});
    DataReads counted =
        proxy(
            DataReads.class,
            (_, scan, arguments) ->
                counted((DataReads.Chunks) scan.invoke(database.data(), arguments)));
    database.data().beginStatement();

    try (IndexBuild build =
        new IndexBuild(
            TableLayout.of(table, "public"), table.indexes().getFirst().id(), services, this)) {
      assertThat(build.scan(database.data().access().withReads(counted))).isTrue();
    }

    assertThat(rowsReported).isEqualTo(ROWS);
    // The two columns take 37 bytes. The first rows are also read whole, to learn the table's size.
    assertThat(bytesSent / ROWS).isBetween(37L, 70L);
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private DataReads.Chunks counted(DataReads.Chunks chunks) {
    return new DataReads.Chunks() {
      @Override
      public DataReads.Chunk next(long rowsMax) {
        DataReads.Chunk chunk = chunks.next(rowsMax);
        if (chunk != null) {
          bytesSent += chunk.output() == null ? 0 : chunk.output().length;
          chunk.pairs().forEach(row -> bytesSent += row.key().length() + row.value().length);
        }
        return chunk;
      }

      @Override
      public void close() {
        chunks.close();
      }
    };
  }

  @Override
  public void scanned(long rows) {
    rowsReported += rows;
  }

  @Override
  public void loadingBegins(long entries) {}

  @Override
  public void loaded(long entries) {}
}
