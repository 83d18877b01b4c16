package io.massifdb.execution.bulk;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.TransactionAccess;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.Transaction;

/// Reads the beginning of a table directly, because planning a query takes far longer than the
/// read.
public final class TableProbe {
  private TableProbe() {}

  /// Counts up to the limit. The transaction's commit validates the read.
  public static int count(TableDescriptor table, Transaction transaction, int limit) {
    transaction.beginStatement();
    int rows = 0;
    try (DataAccess.Chunks chunks =
        new TransactionAccess(transaction, false, true, null)
            .scan(
                KeySpans.of(TableLayout.of(table, "").primary().span()),
                false,
                null,
                limit,
                Locking.NONE)) {
      for (DataAccess.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        rows += chunk.pairs().size();
      }
    }
    return rows;
  }
}
