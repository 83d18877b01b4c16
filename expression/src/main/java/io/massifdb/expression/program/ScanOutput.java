package io.massifdb.expression.program;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.codec.BatchCodec;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import java.util.ArrayList;
import java.util.List;

/// Reads what a [ScanProgram] sent back.
public final class ScanOutput {
  private ScanOutput() {}

  /// The batches of one answer.
  ///
  /// @param types the program's [ScanProgram#outputTypes]
  public static List<Batch> batches(byte[] output, List<SqlType> types) {
    List<Batch> batches = new ArrayList<>();
    ByteReader in = new ByteReader(output);
    while (!in.atEnd()) {
      batches.add(BatchCodec.readFrame(in, types));
    }
    return batches;
  }
}
