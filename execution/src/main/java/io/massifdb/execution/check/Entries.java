package io.massifdb.execution.check;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.plan.Locking;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/// The stored entries of one index in key order, read a chunk at a time.
final class Entries implements AutoCloseable {
  private final DataAccess.Chunks chunks;
  private final Runnable cancelled;
  private Iterator<KeyValue> chunk = Collections.emptyIterator();

  Entries(DataAccess data, IndexLayout index, Runnable cancelled) {
    this.chunks = data.scan(KeySpans.of(index.span()), false, null, 0, Locking.NONE);
    this.cancelled = cancelled;
  }

  /// Null at the end.
  @Nullable KeyValue next() {
    Work.checkpoint();
    while (!chunk.hasNext()) {
      cancelled.run();
      DataAccess.Chunk next = chunks.next();
      if (next == null) {
        return null;
      }
      chunk = next.pairs().iterator();
    }
    return chunk.next();
  }

  @Override
  public void close() {
    chunks.close();
  }
}
