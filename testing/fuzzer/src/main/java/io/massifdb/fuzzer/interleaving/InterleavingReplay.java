package io.massifdb.fuzzer.interleaving;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Event;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Wait;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Plays on MassifDB the steps that PostgreSQL has played.
///
/// MassifDB frees locks after it has answered, so a wait that is seen may be about to end. A wait
/// that PostgreSQL had too is believed at once, and any other only when it lasts. Time is thus
/// spent only on cases that differ.
final class InterleavingReplay {
  private static final long UNEXPECTED_MILLIS = 1000;
  private static final long UNEXPLAINED_MILLIS = 3000;
  private static final long OTHER_BLOCKER_MILLIS = 100;
  private static final long ASTRAY_MILLIS = 300;
  private static final long EXPECTED_WAIT_POLL_MILLIS = 2;
  private static final long EXPECTED_ANSWER_POLL_MILLIS = 50;

  private InterleavingReplay() {}

  static InterleavingTrace play(
      InterleavingSite massif, Interleaving tested, InterleavingTrace expected)
      throws CrossDifference {
    try (InterleavingPlay play = new InterleavingPlay(massif, tested, false)) {
      boolean follows = tested.isComparable();
      for (Event event : expected.events()) {
        Map<Integer, Wait> model = event.waits();
        long poll =
            model.containsKey(event.step().connection())
                ? EXPECTED_WAIT_POLL_MILLIS
                : EXPECTED_ANSWER_POLL_MILLIS;
        if (follows) {
          Map<Integer, Wait> seen =
              play.advance(
                  poll,
                  (waits, millis) ->
                      waits.entrySet().stream()
                          .allMatch(
                              it -> millis >= patience(it.getValue(), model.get(it.getKey()))));
          follows = seen.keySet().equals(model.keySet()) && areShown(seen);
        } else {
          long shownMillis = tested.isComparable() ? OTHER_BLOCKER_MILLIS : 1;
          play.advance(
              poll, (waits, millis) -> millis >= (areShown(waits) ? shownMillis : ASTRAY_MILLIS));
        }
      }
      return play.finish();
    }
  }

  private static boolean areShown(Map<Integer, Wait> waits) {
    return waits.values().stream().noneMatch(wait -> wait.blockers().isEmpty());
  }

  private static long patience(Wait seen, @Nullable Wait expected) {
    if (seen.blockers().isEmpty()) {
      return UNEXPLAINED_MILLIS;
    }
    if (expected == null) {
      return UNEXPECTED_MILLIS;
    }
    return expected.blockers().containsAll(seen.blockers()) ? 0 : OTHER_BLOCKER_MILLIS;
  }
}
