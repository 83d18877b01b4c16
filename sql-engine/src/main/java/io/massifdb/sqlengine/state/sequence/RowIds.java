package io.massifdb.sqlengine.state.sequence;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.ddl.store.NumberBlocks;
import io.massifdb.execution.context.RowIdSource;

/// Allocates the hidden keys of tables without a primary key. Each node reserves blocks, which grow
/// with use.
public final class RowIds implements RowIdSource {
  private static final long BLOCK = 1024;
  private static final long BLOCK_MAX = 1 << 18;

  private final NumberBlocks numbers;

  public RowIds(MetaEntries entries) {
    this.numbers = new NumberBlocks(entries, CatalogKeys.ROW_IDS, BLOCK, BLOCK_MAX);
  }

  @Override
  public long next() {
    return numbers.next();
  }
}
