package io.massifdb.expression.zone;

/// The text of an offset from UTC.
public final class Offsets {
  private Offsets() {}

  /// `+05`, `+05:30` or `+05:30:15`, whichever is the shortest that is exact.
  public static String format(int seconds) {
    int size = Math.abs(seconds);
    return (seconds < 0 ? "-" : "+")
        + twoDigits(size / 3600)
        + (size % 3600 == 0 ? "" : ":" + twoDigits(size / 60 % 60))
        + (size % 60 == 0 ? "" : ":" + twoDigits(size % 60));
  }

  private static String twoDigits(int value) {
    return (value < 10 ? "0" : "") + value;
  }
}
