package io.massifdb.simulation.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Checks the values that clients got from one ascending sequence. Each `setval` goes to its own
/// band of values, so a value tells which one it follows. Calls that overlap, or whose answer was
/// lost, may take effect in any order, but only once: no value is given twice, the sequence never
/// returns to a band that it has left, and within a band values rise with time.
final class SequenceHistory {
  private static final long BAND_WIDTH = 1_000_000;

  private final String name;
  private final List<Band> bands = new ArrayList<>();
  private final Map<Long, Sighting> given = new TreeMap<>();

  /// At some moment between two ticks the sequence stood at `value`.
  private record Sighting(long value, long began, long ended, boolean taken) {
    @Override
    public String toString() {
      return "%d (%s in ticks %d..%d)".formatted(value, taken ? "taken" : "read", began, ended);
    }
  }

  private static final class Band {
    private final long lowest;
    private final List<Sighting> sightings = new ArrayList<>();

    /// The sequence had entered the band by this tick.
    private long enteredBy = Long.MAX_VALUE;

    /// It had not left the band before this tick.
    private long stayedUntil;

    Band(long lowest, long began) {
      this.lowest = lowest;
      this.stayedUntil = began;
    }
  }

  /// Creates the history of a sequence that starts at 1.
  SequenceHistory(String name) {
    this.name = name;
    bands.add(new Band(1, 0));
    moved(0, 0);
  }

  /// The sequence is about to be set: to the value returned.
  ///
  /// @param called whether that value counts as given
  long moves(boolean called, long began) {
    long target = bands.size() * BAND_WIDTH;
    bands.add(new Band(called ? target + 1 : target, began));
    return target;
  }

  /// The move to `target` was acknowledged.
  void moved(long target, long ended) {
    Band band = bandOf(target);
    band.enteredBy = Math.min(band.enteredBy, ended);
  }

  /// `nextval` gave a value that was reserved between the ticks.
  void taken(long value, long began, long ended) {
    Sighting sighting = new Sighting(value, began, ended, true);
    if (value < bandOf(value).lowest) {
      throw violation("gave " + sighting + ", which it was set to have given already");
    }
    Sighting before = given.putIfAbsent(value, sighting);
    if (before != null) {
      throw violation("gave a value twice: " + before + " and " + sighting);
    }
    add(sighting);
  }

  /// `last_value` was read. It may fall later, when a statement returns unused values.
  void read(long value, long began, long ended) {
    add(new Sighting(value, began, ended, false));
  }

  private void add(Sighting sighting) {
    Band band = bandOf(sighting.value);
    band.sightings.add(sighting);
    band.enteredBy = Math.min(band.enteredBy, sighting.ended);
    band.stayedUntil = Math.max(band.stayedUntil, sighting.began);
  }

  private Band bandOf(long value) {
    if (value < 0 || value / BAND_WIDTH >= bands.size()) {
      throw violation("is at " + value + ", where nobody has set it");
    }
    return bands.get((int) (value / BAND_WIDTH));
  }

  void judge() {
    for (int i = 0; i < bands.size(); i++) {
      Band band = bands.get(i);
      requireRising(band.sightings);
      for (Band other : bands.subList(0, i)) {
        if (band.enteredBy < other.stayedUntil && other.enteredBy < band.stayedUntil) {
          throw violation(
              "was in the values from %d by tick %d and at %d, but in those from %d by %d and at %d"
                  .formatted(
                      other.lowest,
                      other.enteredBy,
                      other.stayedUntil,
                      band.lowest,
                      band.enteredBy,
                      band.stayedUntil));
        }
      }
    }
  }

  private void requireRising(List<Sighting> sightings) {
    for (Sighting earlier : sightings) {
      for (Sighting later : sightings) {
        if (earlier.taken && earlier.ended < later.began && later.value < earlier.value) {
          throw violation("went back from " + earlier + " to " + later);
        }
      }
    }
  }

  private InvariantViolation violation(String what) {
    return new InvariantViolation("sequence " + name + " " + what);
  }
}
