package io.massifdb.expression.program;

import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import java.util.BitSet;

/// Drops rows of a scan that can have no partner in a join. One run of it, by one thread.
final class KeyTest {
  /// So many rows are tested before it is judged.
  private static final int TRIAL = 4 * Batch.CAPACITY;

  private final ScanProgram.JoinKey key;
  private final BitSet columns = new BitSet();
  private long tested;
  private long passed;

  KeyTest(ScanProgram.JoinKey key) {
    this.key = key;
    columns.set(key.column());
  }

  /// Those that it needs.
  BitSet columns() {
    return columns;
  }

  /// A test that nearly all rows pass costs more than it saves.
  boolean isWorthwhile() {
    return tested < TRIAL || passed * 4 < tested * 3;
  }

  /// Keeps those of the living rows that may have a partner.
  ///
  /// @return how many they are
  int filter(Vector[] batch, int[] alive, int count) {
    LongVector numbers = (LongVector) batch[key.column()];
    KeyFilter partners = key.partners();
    int kept = 0;
    for (int i = 0; i < count; i++) {
      int row = alive[i];
      if (!numbers.isNull(row) && partners.mayHave(numbers.getLong(row))) {
        alive[kept++] = row;
      }
    }
    tested += count;
    passed += kept;
    return kept;
  }
}
