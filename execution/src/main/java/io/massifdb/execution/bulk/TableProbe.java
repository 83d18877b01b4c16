package io.massifdb.execution.bulk;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.Specs;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.Objects;
import java.util.OptionalLong;

/// Reads the beginning of a table directly, because planning a query takes far longer than the
/// read.
public final class TableProbe {
  private static final int PAGE_ROWS = 2_048;

  private TableProbe() {}

  /// Returns the number of rows if they take fewer than `bytesMin` bytes. Reads little beyond that.
  public static OptionalLong countIfSmall(TableLayout table, DataAccess data, long bytesMin) {
    long rows = 0;
    long bytes = 0;
    KeySpans all = KeySpans.of(table.primary().span());
    try (DataReads.Chunks chunks = data.reads().scan(ScanSpec.all(all))) {
      while (bytes < bytesMin) {
        DataReads.Chunk chunk = chunks.next(PAGE_ROWS);
        if (chunk == null) {
          return OptionalLong.of(rows);
        }
        for (KeyValue row : chunk.pairs()) {
          bytes += row.key().length() + Objects.requireNonNull(row.value()).length;
          rows++;
        }
      }
    }
    return OptionalLong.empty();
  }

  /// Counts up to the limit. The transaction's commit validates the read.
  public static int count(TableDescriptor table, Transaction transaction, int limit) {
    transaction.statements().begin();
    int rows = 0;
    try (DataReads.Chunks chunks =
        DataAccess.guarding(transaction)
            .reads()
            .scan(
                Specs.scan(
                    KeySpans.of(TableLayout.of(table, "").primary().span()),
                    false,
                    null,
                    limit,
                    Locking.NONE))) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        rows += chunk.pairs().size();
      }
    }
    return rows;
  }
}
