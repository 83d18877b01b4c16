package io.massifdb.simulation.workload;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.simulation.workload.BulkTable.Ids;
import io.massifdb.simulation.workload.ChangeHistory.Written;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/// Judges the reads of the [BulkTable]. The order of the commits comes from the change feed, and
/// what each wrote comes from its client. Together they give every state that the table has had.
///
/// A read of a moment must return exactly the state of that moment. A read of the present must
/// return a state that the table had while the read ran. Each writer must have found the state just
/// before its commit, in the rows that it relied on.
final class BulkHistory {
  private final List<PresentRead> present = new ArrayList<>();
  private final List<PastRead> past = new ArrayList<>();

  private record PresentRead(long begunTick, long endedTick, Ids ids, Map<Long, Long> tags) {}

  private record PastRead(String what, long millis, Ids ids, Map<Long, Long> tags) {}

  /// The table after the commit at a timestamp.
  private record State(Timestamp at, Written writer, NavigableMap<Long, Long> tags) {
    Map<Long, Long> of(Ids ids) {
      return tags.subMap(ids.first(), true, ids.last(), true);
    }
  }

  void readPresent(long begunTick, long endedTick, Ids ids, Map<Long, Long> tags) {
    present.add(new PresentRead(begunTick, endedTick, ids, tags));
  }

  /// @param millis the read sees all commits up to the end of this millisecond
  void readPast(String what, long millis, Ids ids, Map<Long, Long> tags) {
    past.add(new PastRead(what, millis, ids, tags));
  }

  /// @param commits the tag of each committed transaction, by its commit timestamp
  /// @throws InvariantViolation if a read or a write cannot be explained
  void judge(NavigableMap<Long, Long> commits, Map<Long, Written> written) {
    List<State> states = new ArrayList<>();
    states.add(new State(Timestamp.ZERO, new Written(0), new TreeMap<>()));
    commits.forEach((at, tag) ->
        states.add(
            next(
                states.getLast(),
                new Timestamp(at),
                tag,
                Objects.requireNonNull(written.get(tag)))));
    present.forEach(read -> judge(read, states));
    past.forEach(read -> judge(read, states));
  }

  private static State next(State before, Timestamp at, long tag, Written writer) {
    writer.found.forEach((row, found) -> {
      Long last = before.tags().get(row.id());
      if (!Objects.equals(found, last)) {
        throw new InvariantViolation(
            "a write is lost: transaction %d found %s in %s, which held %s before its commit"
                .formatted(tag, found, row, last));
      }
    });
    NavigableMap<Long, Long> tags = new TreeMap<>(before.tags());
    writer.rows.forEach((row, holdsTag) -> {
      if (row.table().equals(BulkTable.NAME)) {
        tags.compute(row.id(), (_, _) -> holdsTag ? tag : null);
      }
    });
    return new State(at, writer, tags);
  }

  private static void judge(PresentRead read, List<State> states) {
    List<Map<Long, Long>> possible = new ArrayList<>();
    for (State state : states) {
      Written writer = state.writer();
      if (writer.begunTick > read.endedTick()) {
        break;
      }
      if (writer.outcome == ClientOutcome.COMMITTED && writer.endedTick < read.begunTick()) {
        possible.clear();
      }
      possible.add(state.of(read.ids()));
    }
    if (!possible.contains(read.tags())) {
      throw new InvariantViolation(
          "a read returned no state of its time: %s is none of %s".formatted(read, possible));
    }
  }

  private static void judge(PastRead read, List<State> states) {
    Map<Long, Long> expected =
        states.stream()
            .filter(state -> state.at().millis() <= read.millis())
            .toList()
            .getLast()
            .of(read.ids());
    if (!expected.equals(read.tags())) {
      throw new InvariantViolation(
          "%s is wrong: %s instead of %s".formatted(read.what(), read, expected));
    }
  }
}
