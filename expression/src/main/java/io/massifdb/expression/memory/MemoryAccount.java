package io.massifdb.expression.memory;

/// Tracks memory before it is allocated, and may refuse it.
public interface MemoryAccount {
  /// For memory that is bounded by other means.
  MemoryAccount UNBOUNDED =
      new MemoryAccount() {
        @Override
        public void reserve(long bytes) {}

        @Override
        public void release(long bytes) {}
      };

  /// @throws SqlException 53200 if not enough memory is available
  void reserve(long bytes);

  void release(long bytes);
}
