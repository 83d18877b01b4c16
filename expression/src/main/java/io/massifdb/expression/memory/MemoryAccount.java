package io.massifdb.expression.memory;

/// Who is told of memory before it is taken, and may refuse it.
public interface MemoryAccount {
  /// For what is bounded by other means.
  MemoryAccount UNBOUNDED =
      new MemoryAccount() {
        @Override
        public void reserve(long bytes) {}

        @Override
        public void release(long bytes) {}
      };

  /// @throws SqlException 53200 when there is not so much
  void reserve(long bytes);

  void release(long bytes);
}
