package io.massifdb.expression.program;

import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import java.util.BitSet;

/// Drops scanned rows that cannot have a join partner. Each instance serves one scan on one thread.
final class KeyTest {
  /// The number of rows tested before [#isWorthwhile] judges the pass rate.
  private static final int TRIAL = 4 * Batch.CAPACITY;

  private final ScanProgram.JoinKey key;
  private final BitSet columns = new BitSet();
  private long tested;
  private long passed;

  KeyTest(ScanProgram.JoinKey key) {
    this.key = key;
    columns.set(key.column());
  }

  BitSet columns() {
    return columns;
  }

  /// A test that nearly all rows pass costs more than it saves.
  boolean isWorthwhile() {
    return tested < TRIAL || passed * 4 < tested * 3;
  }

  /// Keeps the selected rows that may have a join partner, and returns their count.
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
