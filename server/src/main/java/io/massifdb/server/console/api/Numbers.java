package io.massifdb.server.console.api;

import org.jspecify.annotations.Nullable;

/// Numbers for JSON, in which what is unknown is null.
final class Numbers {
  private Numbers() {}

  static @Nullable Double rounded(double value) {
    return Double.isFinite(value) ? Math.round(value * 1000) / 1000.0 : null;
  }

  static @Nullable Long whole(double value) {
    return Double.isFinite(value) ? Math.round(value) : null;
  }
}
