package io.massifdb.kvapi.admission;

/// The levels of the queue, most urgent first. A statement is demoted as it uses processor time.
enum Level {
  SHORT(0),
  MEDIUM(4),
  LONG(6),
  BACKGROUND(12);

  private static final int SHORT_SLICES = 4;
  private static final int MEDIUM_SLICES = 40;

  /// The level is served once after more urgent ones were served this many times in a row.
  final int patience;

  Level(int patience) {
    this.patience = patience;
  }

  static Level of(Priority priority, long sliceNanos) {
    if (priority.background()) {
      return BACKGROUND;
    }
    long slices = priority.usedNanos() / sliceNanos;
    return slices < SHORT_SLICES ? SHORT : slices < MEDIUM_SLICES ? MEDIUM : LONG;
  }
}
