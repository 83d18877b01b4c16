package io.massifdb.execution.operator.gather;

import io.massifdb.execution.operator.Operator;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decodes batches from the format in which nodes exchange them.
final class EncodedRows implements Operator {
  private final List<byte[]> batches;
  private final List<SqlType> types;
  private int next;

  EncodedRows(List<byte[]> batches, List<SqlType> types) {
    this.batches = batches;
    this.types = types;
  }

  @Override
  public void open() {
    next = 0;
  }

  @Override
  public @Nullable Batch next() {
    return next < batches.size() ? BatchCodec.decode(batches.get(next++), types) : null;
  }

  @Override
  public void close() {}
}
