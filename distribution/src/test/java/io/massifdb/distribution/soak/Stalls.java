package io.massifdb.distribution.soak;

import io.massifdb.distribution.harness.Faults.Event;
import io.massifdb.distribution.harness.Interval;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Judges the times in which a load had no success. Two causes allow one of more than 5 s;
/// `docs/internals/soak.md` explains them.
///
/// @param events in the order in which they began
/// @param locks the times in which a migration held or awaited the lock of a table of the load
record Stalls(List<Event> events, List<Interval> locks) {
  static final String HALVES = "halves";
  static final String FINALIZE = "finalize";

  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration CATALOG_LEASE = Duration.ofSeconds(10);

  /// A stall begins with the last success, which can lie so long before its cause.
  private static final Duration LEAD = Duration.ofSeconds(1);

  /// Returns a line for each long stall, and those without a known cause as failures.
  Verdict judge(String load, List<Interval> gaps) {
    Verdict verdict = new Verdict();
    for (Interval stall : gaps) {
      if (stall.length().compareTo(LIMIT) <= 0) {
        continue;
      }
      Optional<Event> event =
          events.reversed().stream().filter(it -> hadBegun(it.time(), stall)).findFirst();
      String line =
          "- %s stalled for %s from %s%s: "
              .formatted(
                  load,
                  seconds(stall.length()),
                  stall.from(),
                  event.map(it -> since(it, stall)).orElse(""));
      event
          .flatMap(it -> cause(stall, it))
          .ifPresentOrElse(
              cause -> verdict.note(line + cause), () -> verdict.fail(line + "NO KNOWN CAUSE"));
    }
    return verdict;
  }

  private Optional<String> cause(Interval stall, Event event) {
    Instant mended = event.time().to();
    if (event.kind().equals(HALVES)
        && stall.from().isBefore(mended)
        && !stall.to().isAfter(mended.plus(LIMIT))) {
      return Optional.of("a range had its majority on the smaller side");
    }
    if (!stall.from().isAfter(mended)
        && stall.length().compareTo(CATALOG_LEASE.plus(LIMIT)) <= 0
        && !isFinalized(stall.from())
        && locks.stream().anyMatch(it -> hadBegun(it, stall) && !it.to().isBefore(stall.from()))) {
      return Optional.of("a migration waited for the node while the releases were mixed");
    }
    return Optional.empty();
  }

  private static boolean hadBegun(Interval cause, Interval stall) {
    return !cause.from().isAfter(stall.from().plus(LEAD));
  }

  private boolean isFinalized(Instant time) {
    return events.stream()
        .anyMatch(event -> event.kind().equals(FINALIZE) && !event.time().from().isAfter(time));
  }

  private static String since(Event event, Interval stall) {
    return ", %s after the %s of node %d began"
        .formatted(
            seconds(Duration.between(event.time().from(), stall.from())),
            event.kind(),
            event.node());
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
  }
}
