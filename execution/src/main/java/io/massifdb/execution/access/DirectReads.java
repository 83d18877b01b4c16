package io.massifdb.execution.access;

import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.execution.flow.Flows;
import io.massifdb.expression.codec.SqlFailures;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ProgramFailedException;
import io.massifdb.txnlayer.RangePart;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanPage;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Passes the reads of operators to their transaction.
///
/// @param guards true for statements that enforce constraints; their reads are validated at commit
///   at every isolation level
/// @param flows null if everything runs at the gateway
public record DirectReads(Transaction transaction, boolean guards, @Nullable Flows flows)
    implements DataReads {
  @Override
  public FoundRows read(List<Key> keys, ReadSpec spec) {
    boolean becomesGuard = guards && !spec.isCheck();
    return transaction
        .reads()
        .read(keys, becomesGuard ? ReadSpec.check(spec.lock(), spec.waitPolicy()) : spec);
  }

  @Override
  public Chunks scan(ScanSpec spec) {
    return new CursorChunks(transaction.reads().scan(guarded(spec)));
  }

  private ScanSpec guarded(ScanSpec spec) {
    return guards ? spec.asGuard() : spec;
  }

  @Override
  public List<@Nullable Page> firstPages(List<PageRead> reads) {
    List<@Nullable Page> pages = new ArrayList<>(reads.size());
    for (ScanPage page :
        transaction.reads().firstPages(Each.map(reads, it -> guarded(it.spec())))) {
      pages.add(page == null ? null : new Page(chunk(page.chunk()), page.visited(), page.rest()));
    }
    return pages;
  }

  /// Uses no flows if the transaction has writes, which only the gateway knows, or reads a past
  /// timestamp, which the gateway reads from its own replicas, or has a mirror of the index.
  @Override
  public @Nullable FlowTargets flows(KeySpans spans) {
    if (flows == null
        || guards
        || transaction.writes().exist()
        || transaction.readTimestamp().isChosen()
        || transaction.mirrors().willAnswer(spans)) {
      return null;
    }
    List<RangePart> parts = flows.inPieces(transaction.reads().parts(spans));
    boolean here = parts.size() == 1 && parts.getFirst().node().equals(flows.self());
    return here ? null : new FlowTargets(flows, transaction, parts);
  }

  @Override
  public <T> T readInPlaceOf(KeySpan witness, Supplier<T> reads) {
    T result = transaction.reads().withoutValidation(reads);
    transaction.reads().addReads(List.of(witness), null, guards);
    return result;
  }

  @Override
  public Timestamp snapshot() {
    return transaction.readTimestamp();
  }

  @Override
  public boolean isReadCommitted() {
    return transaction.isolation() == IsolationLevel.READ_COMMITTED;
  }

  @Override
  public boolean hasDistantRanges() {
    return !guards && transaction.hasDistantNodes();
  }

  private static Chunk chunk(ScanChunk chunk) {
    return switch (chunk) {
      case ScanChunk.Pairs pairs -> new Chunk(null, pairs.pairs().size(), pairs.pairs());
      case ScanChunk.Output output -> new Chunk(output.output(), output.rows(), List.of());
    };
  }

  private record CursorChunks(ScanCursor cursor) implements Chunks {
    @Override
    public @Nullable Chunk next(long rowsMax) {
      try {
        ScanChunk next = cursor.next(rowsMax);
        return next == null ? null : chunk(next);
      } catch (ProgramFailedException failure) {
        throw SqlFailures.decode(failure.error());
      }
    }

    @Override
    public @Nullable KeySpans unread() {
      return cursor.unread();
    }

    @Override
    public long visited() {
      return cursor.visited();
    }

    @Override
    public void close() {
      cursor.close();
    }
  }
}
