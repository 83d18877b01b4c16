package io.massifdb.execution.access;

import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanSpec;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The reads of operators. Only checks see the running statement's writes.
public interface DataReads {
  /// Reads the keys in few round trips.
  FoundRows read(List<Key> keys, ReadSpec spec);

  /// Reads spans in key order, or one backwards. Where [#hasDistantRanges] holds, it also reads
  /// several backwards.
  Chunks scan(ScanSpec spec);

  /// Reads the first page of each scan in few round trips. A null page must be read with [#scan].
  List<@Nullable Page> firstPages(List<PageRead> reads);

  /// Where flows would read the spans; null when the gateway has to read them.
  @Nullable FlowTargets flows(KeySpans spans);

  /// Runs plain reads whose spans the commit does not validate. It validates `witness` instead,
  /// which every writer that could change their outcome must [touch][DataWrites.Kind#TOUCH].
  <T> T readInPlaceOf(KeySpan witness, Supplier<T> reads);

  /// Returns the timestamp at which reads run now. Only a transaction's can advance.
  Timestamp snapshot();

  /// Whether locks and checks may see later versions than the statement's other reads.
  boolean isReadCommitted();

  /// Whether some ranges may be so far away that plain reads should be fetched together.
  boolean hasDistantRanges();

  /// The chunks of a scan's result, fetched on demand.
  interface Chunks extends AutoCloseable {
    /// Returns the next chunk, which may be empty, or null at the end.
    default @Nullable Chunk next() {
      return next(0);
    }

    /// @param rowsMax the most rows in this chunk; 0 means no limit
    @Nullable Chunk next(long rowsMax);

    /// Returns how many entries the ranges have examined so far.
    default long visited() {
      return 0;
    }

    /// See [io.massifdb.txnlayer.ScanCursor#unread].
    default @Nullable KeySpans unread() {
      return null;
    }

    @Override
    void close();
  }

  /// The arguments of a [#scan] without locks.
  record PageRead(KeySpans spans, boolean reverse, byte @Nullable [] program, long rowLimit) {
    public PageRead(ScanSpec spec) {
      this(spec.spans(), spec.reverse(), spec.program(), spec.rowLimit());
    }

    public PageRead over(KeySpans other, long limit) {
      return new PageRead(other, reverse, program, limit);
    }

    public ScanSpec spec() {
      return Specs.scan(spans, reverse, program, rowLimit, Locking.NONE);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof PageRead read
          && spans.equals(read.spans)
          && reverse == read.reverse
          && rowLimit == read.rowLimit
          && Arrays.equals(program, read.program);
    }

    @Override
    public int hashCode() {
      return 31 * spans.hashCode() + Arrays.hashCode(program);
    }
  }

  /// @param visited rows that the range looked at
  /// @param rest what the scan has still to read; null = nothing
  record Page(Chunk chunk, long visited, @Nullable KeySpans rest) {}

  /// @param output what the program delivered, in the form of
  ///   [io.massifdb.expression.program.ScanOutput]; null without a program
  /// @param rows number of rows that passed the program's filter, or of pairs
  /// @param pairs keys and values of a scan without a program
  record Chunk(byte @Nullable [] output, long rows, List<KeyValue> pairs) {}
}
