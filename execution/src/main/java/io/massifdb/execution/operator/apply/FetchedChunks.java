package io.massifdb.execution.operator.apply;

import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.DataReads.Chunk;
import io.massifdb.execution.access.DataReads.PageRead;
import io.massifdb.kvapi.KeySpans;
import org.jspecify.annotations.Nullable;

/// A scan that is served from prefetched pages for as long as there are any.
abstract class FetchedChunks implements DataReads.Chunks {
  private final BatchedReads reads;

  /// Null at the end.
  private @Nullable PageRead unread;

  private long visited;

  FetchedChunks(BatchedReads reads, PageRead scan) {
    this.reads = reads;
    this.unread = scan;
  }

  /// Returns the next chunk when `page` has not been prefetched.
  ///
  /// @param rest everything that the scan still has to read
  abstract @Nullable Chunk notFetched(PageRead page, PageRead rest, long rowsMax);

  @Override
  public @Nullable Chunk next(long rowsMax) {
    PageRead rest = unread;
    if (rest == null) {
      return null;
    }
    long limit = rest.rowLimit();
    PageRead read =
        rowsMax == 0 || (limit > 0 && limit <= rowsMax) ? rest : rest.over(rest.spans(), rowsMax);
    DataReads.Page page = reads.page(read);
    if (page == null) {
      return notFetched(read, rest, rowsMax);
    }
    visited += page.visited();
    KeySpans spans = page.rest();
    long left = limit == 0 ? 0 : limit - page.chunk().rows();
    unread = spans == null || (limit > 0 && left <= 0) ? null : rest.over(spans, left);
    Chunk chunk = page.chunk();
    // Like a real cursor, never end with an empty chunk of pairs.
    return chunk.output() == null && chunk.rows() == 0 && unread == null ? null : chunk;
  }

  @Override
  public long visited() {
    return visited;
  }

  @Override
  public void close() {
    unread = null;
  }
}
