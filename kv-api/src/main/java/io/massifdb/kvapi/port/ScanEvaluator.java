package io.massifdb.kvapi.port;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.ScanFilter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs opaque scan programs over visible rows beside the data. Implemented in expression.
public interface ScanEvaluator {
  /// Decodes the program once.
  ///
  /// @param rowLimit 0 means no limit
  /// @param rowByRow [Evaluation#accept] must tell at once whether a row passed; otherwise it may
  ///   let all pass, and test them later, many at a time
  Evaluation begin(byte[] program, long rowLimit, boolean rowByRow);

  /// Runs a write program over one row. The result is deterministic on every node.
  ///
  /// @param value null when there is no row
  /// @param writer tells the transaction from others
  /// @throws ProgramFailure if the program cannot compute the change, which the gateway must then
  ///   do
  RowChange change(byte[] program, byte[] key, byte @Nullable [] value, long writer);

  /// The keys of the rows that the output of an index scan refers to; none if it cannot tell.
  default List<Key> rowKeys(byte[] program, byte[] output) {
    return List.of();
  }

  /// Returns what the filter's scan takes from single rows. An evaluator that cannot tell returns
  /// their whole values, so that every change of a value matters.
  ///
  /// @throws ProgramFailure if the program cannot be decoded
  default Selection selection(ScanFilter filter) {
    return (_, value) -> value;
  }

  /// What a scan takes from a row. If two values of a row give equal bytes, the scan has the same
  /// result with either. Confined to one thread.
  interface Selection {
    /// Returns null if the scan leaves the row out.
    ///
    /// @throws ProgramFailure when an expression fails on the row
    byte @Nullable [] of(byte[] key, byte[] value);
  }

  /// The result of a write program.
  ///
  /// @param writes false if the row is absent or does not pass the filter
  /// @param value the new value; null deletes the row
  /// @param output the result for the sender
  record RowChange(boolean writes, byte @Nullable [] value, byte[] output) {
    public static final RowChange NONE = new RowChange(false, null, new byte[0]);
  }

  /// The state of one scan; confined to one thread, whose interrupt may end it with a
  /// [java.util.concurrent.CancellationException].
  interface Evaluation {
    /// Offers the next visible row in scan order; true when it passed the filter, or may pass it.
    ///
    /// @throws ProgramFailure when an expression fails on the row
    boolean accept(byte[] key, byte[] value);

    /// Offers the rows `from` to `to`, exclusively, of a block.
    ///
    /// @throws ProgramFailure when an expression fails on a row
    default void accept(RowBlock rows, int from, int to) {
      for (int row = from; row < to; row++) {
        accept(rows.key(row), rows.value(row));
      }
    }

    /// Whether [#accept(RowBlock, int, int)] can take the block, which may lack its values.
    default boolean canRead(RowBlock rows) {
      return rows.hasValues();
    }

    /// Returns the block's columns together with all that [#canRead] would need without its values,
    /// or null if this evaluation needs the values. The block stays as it is.
    default RowBlock.@Nullable Columns columnsOf(RowBlock rows) {
      return null;
    }

    /// Returns how many rows have passed. Before [#finish], rows not yet tested are not counted.
    long rows();

    /// About how many bytes [#finish] would return now.
    long outputBytes();

    /// Returns the encoded rows or the program's result. Outputs can be concatenated. After it,
    /// only [#rows] may be called.
    byte[] finish();
  }

  /// An SQL error raised by a program; `error` is decoded by the gateway.
  final class ProgramFailure extends RuntimeException {
    private final byte[] error;

    public ProgramFailure(byte[] error, String message) {
      super(message);
      this.error = error;
    }

    public byte[] error() {
      return error;
    }
  }
}
