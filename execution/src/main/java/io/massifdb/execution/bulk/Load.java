package io.massifdb.execution.bulk;

/// Writes that may be held back until their statement has produced its last row.
public interface Load extends AutoCloseable {
  /// The load of a statement whose writes are not held back.
  Load NONE =
      new Load() {
        @Override
        public void finish() {}

        @Override
        public void close() {}
      };

  /// Returns when the transaction can read all rows.
  ///
  /// @throws io.massifdb.expression.SqlException 23505
  void finish();

  @Override
  void close();
}
