package io.massifdb.execution.access;

import io.massifdb.execution.usage.TableUsage;
import io.massifdb.txnlayer.RowChecks;
import io.massifdb.txnlayer.Transaction;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The operators' view of a transaction. A load, a sub-query or a batch of inserts replaces one
/// part, and keeps the others. All calls block.
///
/// @param checksIfAny null, like `writesIfAny`, in the access of a sub-query, which only reads
/// @param usage the statistics in which operators count their reads and writes
/// @param journal where changes to published tables are recorded
/// @param rowMoves null if no open cursor can see the writes
public record DataAccess(
    DataReads reads,
    @Nullable RowChecks checksIfAny,
    @Nullable DataWrites writesIfAny,
    TableUsage usage,
    Journal journal,
    @Nullable RowMoves rowMoves) {
  /// Returns an access that runs at the gateway, checks inserted keys at once and records nothing.
  public static DataAccess of(Transaction transaction) {
    return of(transaction, /* guards= */ false);
  }

  /// Like [#of], for statements that enforce constraints.
  public static DataAccess guarding(Transaction transaction) {
    return of(transaction, /* guards= */ true);
  }

  private static DataAccess of(Transaction transaction, boolean guards) {
    return new DataAccess(
        new DirectReads(transaction, guards, null),
        transaction.checks(),
        new DirectWrites(transaction, /* checksLate= */ false),
        TableUsage.NONE,
        Journal.NONE,
        null);
  }

  public static DataAccess onlyReading(DataReads reads, TableUsage usage) {
    return new DataAccess(reads, null, null, usage, Journal.NONE, null);
  }

  public RowChecks checks() {
    return Objects.requireNonNull(checksIfAny, "this access only reads");
  }

  public DataWrites writes() {
    return Objects.requireNonNull(writesIfAny, "this access only reads");
  }

  public DataAccess withReads(DataReads other) {
    return new DataAccess(other, checksIfAny, writesIfAny, usage, journal, rowMoves);
  }

  public DataAccess withWrites(DataWrites other) {
    return new DataAccess(reads, checksIfAny, other, usage, journal, rowMoves);
  }
}
