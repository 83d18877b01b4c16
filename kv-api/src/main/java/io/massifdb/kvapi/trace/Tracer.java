package io.massifdb.kvapi.trace;

import org.jspecify.annotations.Nullable;

/// Decides which work is traced, and records its spans. Thread-safe; never blocks.
public interface Tracer extends AutoCloseable {
  Tracer OFF =
      new Tracer() {
        @Override
        public boolean isOn() {
          return false;
        }

        @Override
        public @Nullable Recording begin(String name, @Nullable TraceParent parent) {
          return null;
        }
      };

  default boolean isOn() {
    return true;
  }

  /// Begins the span of work that a client or another node requested.
  ///
  /// @param parent the requester's span; null begins a new trace
  /// @return null if this work is not traced
  @Nullable Recording begin(String name, @Nullable TraceParent parent);

  /// Sends the spans that are still buffered.
  @Override
  default void close() {}

  /// A span that has begun. Thread-safe.
  interface Recording {
    TraceParent context();

    /// @param isCall the span stands for a call to another node
    Recording child(String name, boolean isCall);

    void rename(String name);

    void set(String attribute, String value);

    void set(String attribute, long value);

    void fail(String reason);

    void end();
  }
}
