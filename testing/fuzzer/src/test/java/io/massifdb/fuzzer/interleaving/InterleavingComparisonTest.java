package io.massifdb.fuzzer.interleaving;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.interleaving.Interleaving.Step;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Event;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Wait;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class InterleavingComparisonTest {
  private static final Step UPDATE = Step.parse("B: UPDATE part_b SET id = 4 WHERE id = 2");
  private static final Step COMMIT = Step.parse("A: COMMIT");
  private static final Outcome REFUSED = new Outcome.Failure("23514", "violates a constraint");
  private static final Outcome MOVED =
      new Outcome.Failure("40001", "tuple to be locked was already moved to another partition");

  private static InterleavingTrace atOnce(Outcome outcome) {
    return trace(outcome, Map.of());
  }

  private static InterleavingTrace afterWait(Outcome outcome) {
    return trace(outcome, Map.of(1, new Wait(Set.of(0), false)));
  }

  private static InterleavingTrace trace(Outcome outcome, Map<Integer, Wait> waits) {
    return new InterleavingTrace(
        List.of(
            new Event(0, UPDATE, outcome, waits),
            new Event(1, COMMIT, new Outcome.Count(0), Map.of())),
        List.of());
  }

  private static List<String> kinds(InterleavingTrace postgres, InterleavingTrace massif) {
    Interleaving tested = new Interleaving(Interleaving.READ_COMMITTED, List.of(UPDATE, COMMIT));
    return new InterleavingComparison(tested, postgres, massif)
        .differences().stream().map(CrossDifference::kind).toList();
  }

  @Test
  void onlyAWaitBeforeARefusalOnBothServersIsAllowed() {
    assertThat(kinds(atOnce(REFUSED), afterWait(MOVED))).isEmpty();
    assertThat(kinds(afterWait(REFUSED), atOnce(REFUSED))).isEmpty();
    assertThat(kinds(atOnce(new Outcome.Count(1)), afterWait(new Outcome.Count(1))))
        .containsExactly("waits: UPDATE waits only in MassifDB");
    assertThat(kinds(atOnce(new Outcome.Count(1)), afterWait(REFUSED)))
        .containsExactly("waits: UPDATE waits only in MassifDB");
  }

  @Test
  void everyOtherAbortIsNamed() {
    String abort = "40001 that PostgreSQL lacks";
    assertThat(kinds(atOnce(new Outcome.Count(1)), afterWait(MOVED))).contains(abort);
    assertThat(kinds(atOnce(new Outcome.Failure("23505", "")), afterWait(MOVED))).contains(abort);
    assertThat(kinds(afterWait(REFUSED), afterWait(MOVED))).contains(abort);
    assertThat(kinds(atOnce(REFUSED), atOnce(MOVED))).contains(abort);
    assertThat(kinds(atOnce(REFUSED), afterWait(new Outcome.Failure("40001", "a conflict"))))
        .contains(abort);
    assertThat(kinds(atOnce(REFUSED), afterWait(new Outcome.Failure("40P01", "a deadlock"))))
        .contains("40P01 that PostgreSQL lacks");
  }
}
