package io.massifdb.fuzzer.interleaving;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.interleaving.Interleaving.Step;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Event;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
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
  void onlyAWriteOfASearchedTableMayWaitForAPreparedTransaction() {
    String removal = "UPDATE parent SET id = 3 WHERE id = 2";
    String prepare = InterleavingPrepared.PREPARE;
    String child = "INSERT INTO child VALUES (14, 15, 3)";
    String waits = "waits: INSERT waits only in MassifDB";
    assertThat(besidePrepared(removal, 1, 1, prepare, child)).isEmpty();
    assertThat(besidePrepared("DELETE FROM parent WHERE id = 2", 1, 1, prepare, child)).isEmpty();

    assertThat(besidePrepared(removal, 1, 1, "SELECT 1", child)).contains(waits, "final rows");
    assertThat(besidePrepared(removal, 0, 0, prepare, child)).contains(waits);
    assertThat(besidePrepared("UPDATE parent SET v = 3", 1, 1, prepare, child)).contains(waits);
    assertThat(besidePrepared(removal, 1, 1, prepare, "INSERT INTO parent VALUES (4)"))
        .contains(waits);
    assertThat(besidePrepared(removal, 1, 1, prepare, "INSERT INTO loose VALUES (4)"))
        .contains(waits);
    assertThat(besidePrepared(removal, 1, 2, prepare, child)).containsExactly("answer: UPDATE");

    String term = "INSERT INTO term VALUES (11, 12, '[1,2)', '[4,6)')";
    assertThat(besidePrepared(term, 1, 1, prepare, term)).isEmpty();
    assertThat(besidePrepared(term, 1, 1, prepare, child)).contains(waits);
    assertThat(besidePrepared("UPDATE term SET v = 3", 1, 1, prepare, term)).contains(waits);
  }

  /// Connection A changes so many rows on each server and pauses. PostgreSQL refuses the write of B
  /// at once, while MassifDB waits for the end of A and then stores the row.
  private static List<String> besidePrepared(
      String change, int theirRows, int ourRows, String pause, String write) {
    String end =
        pause.equals(InterleavingPrepared.PREPARE) ? InterleavingPrepared.COMMIT : "COMMIT";
    List<Step> steps =
        Stream.of("A: BEGIN", "A: " + change, "A: " + pause, "B: " + write, "A: " + end)
            .map(Step::parse)
            .toList();
    List<Event> theirs = new ArrayList<>();
    for (Step step : steps) {
      theirs.add(new Event(theirs.size(), step, new Outcome.Count(0), Map.of()));
    }
    List<Event> ours = new ArrayList<>(theirs);
    theirs.set(1, new Event(1, steps.get(1), new Outcome.Count(theirRows), Map.of()));
    theirs.set(3, new Event(3, steps.get(3), new Outcome.Failure("23503", ""), Map.of()));
    ours.set(1, new Event(1, steps.get(1), new Outcome.Count(ourRows), Map.of()));
    ours.set(
        3, new Event(3, steps.get(3), new Outcome.Count(1), Map.of(1, new Wait(Set.of(0), false))));
    return new InterleavingComparison(
            new Interleaving(Interleaving.READ_COMMITTED, steps),
            new InterleavingTrace(theirs, List.of()),
            new InterleavingTrace(ours, List.of("a row")))
        .differences().stream().map(CrossDifference::kind).toList();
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
