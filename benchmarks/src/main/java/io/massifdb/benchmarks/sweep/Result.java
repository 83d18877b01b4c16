package io.massifdb.benchmarks.sweep;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The runs of one script, at its usual size and at [#FACTOR] times that.
record Result(Script script, Pair usual, Pair large) {
  static final int FACTOR = 10;

  /// A time that grows by more than this with the size is not linear.
  static final double GROWTH_MAX = 15;

  /// @param postgres null if the script runs on MassifDB alone
  record Pair(@Nullable Outcome postgres, Outcome massif) {
    /// Each server's median, or the first run with a fault, which other runs must not hide.
    static Pair median(List<Pair> runs) {
      return runs.stream()
          .filter(run -> run.fault().isPresent())
          .findFirst()
          .orElseGet(() ->
              new Pair(
                  middle(runs, Pair::postgresMillis).postgres(),
                  middle(runs, run -> run.massif().millis()).massif()));
    }

    private static Pair middle(List<Pair> runs, ToDoubleFunction<Pair> millis) {
      return runs.stream().sorted(Comparator.comparingDouble(millis)).toList().get(runs.size() / 2);
    }

    double postgresMillis() {
      return postgres == null ? Double.NaN : postgres.millis();
    }

    /// MassifDB's rate as a share of PostgreSQL's, or NaN.
    double share() {
      return postgresMillis() / massif.millis();
    }

    Optional<String> fault() {
      if (massif instanceof Outcome.Failed(String reason)) {
        return Optional.of("MassifDB failed: " + reason);
      }
      if (postgres instanceof Outcome.Failed(String reason)) {
        return Optional.of("PostgreSQL failed: " + reason);
      }
      if (massif instanceof Outcome.TooSlow || postgres instanceof Outcome.TooSlow) {
        return Optional.of("stopped at the limit");
      }
      return massif instanceof Outcome.Timed ours
              && postgres instanceof Outcome.Timed theirs
              && ours.answers() != theirs.answers()
          ? Optional.of("answers differ")
          : Optional.empty();
    }
  }

  List<Pair> pairs() {
    return List.of(usual, large);
  }

  Optional<String> fault() {
    return Stream.of(usual, large).flatMap(pair -> pair.fault().stream()).findFirst();
  }

  double growth() {
    return large.massif().millis() / usual.massif().millis();
  }

  double postgresGrowth() {
    return large.postgresMillis() / usual.postgresMillis();
  }

  /// Whether MassifDB's time is not linear although PostgreSQL's is, or is unknown.
  boolean growsTooFast() {
    return growth() > GROWTH_MAX && !(postgresGrowth() > GROWTH_MAX);
  }

  /// The lower of the two shares, or NaN.
  double worstShare() {
    return Math.min(usual.share(), large.share());
  }
}
