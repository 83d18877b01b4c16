package io.massifdb.execution.flow.worker;

import io.massifdb.execution.operator.Expressions;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.hashtable.KeyBytes;
import io.massifdb.expression.hashtable.KeyTable;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import java.util.List;
import java.util.function.ObjIntConsumer;

/// Partitions rows by the hash of their keys, so that keys that a join or grouping treats as equal
/// reach the same partition. All nodes must agree on the hash, so it is part of the wire format.
final class Partitioner {
  private final Expressions keys;
  private final int partitions;
  private final KeyBytes key = new KeyBytes();

  Partitioner(List<Expression> keys, int partitions) {
    this.keys = new Expressions(keys);
    this.partitions = partitions;
  }

  /// Passes the rows of each non-empty partition to `target`.
  void divide(Batch batch, EvaluationContext evaluation, ObjIntConsumer<Batch> target) {
    Vector[] values = keys.evaluate(batch, evaluation);
    int[][] rows = new int[partitions][batch.size()];
    int[] counts = new int[partitions];
    for (int i = 0; i < batch.size(); i++) {
      int row = batch.row(i);
      key.addRow(values, row);
      // Mix again, because the receiver's hash tables and spill files use the bits of the same
      // hash.
      long mixed = Integer.toUnsignedLong(KeyTable.hash(key) * 0x9E3779B9);
      int partition = (int) ((mixed * partitions) >>> 32);
      rows[partition][counts[partition]++] = row;
    }
    for (int partition = 0; partition < partitions; partition++) {
      if (counts[partition] > 0) {
        target.accept(batch.select(rows[partition], counts[partition]), partition);
      }
    }
  }
}
