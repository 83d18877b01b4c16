package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Deletes rows of a [Transaction] at their ranges, so that no row travels (R20).
public interface TransactionErasures {
  /// For a caller that must delete every row by itself.
  TransactionErasures NONE =
      new TransactionErasures() {
        @Override
        public @Nullable Page eraseRows(KeySpan span, byte @Nullable [] program) {
          return null;
        }

        @Override
        public @Nullable Page eraseEntries(KeySpan span, byte[] program) {
          return null;
        }

        @Override
        public long estimateKeys(KeySpan span) {
          return Long.MAX_VALUE;
        }
      };

  /// What became of a leading part of a span.
  ///
  /// @param erased how many rows were deleted
  /// @param stretches ascending spans in which the statement sees exactly the deleted rows; empty
  ///   for index entries
  /// @param left the ascending keys that were selected, but that the caller must delete by itself
  /// @param rest null at the end of the span
  record Page(
      long erased, long visited, List<KeySpan> stretches, List<Key> left, @Nullable KeySpan rest) {}

  /// Deletes a page of the rows that the running statement sees and the scan program selects. The
  /// page counts as read. Returns null if the caller must delete all those of the span by itself.
  ///
  /// @param program null selects all rows
  @Nullable Page eraseRows(KeySpan span, byte @Nullable [] program);

  /// Does the same for index entries that follow from deleted rows, so the read is not validated.
  @Nullable Page eraseEntries(KeySpan span, byte[] program);

  /// Returns about how many keys of the span have a committed value, or [Long#MAX_VALUE].
  long estimateKeys(KeySpan span);
}
