package io.massifdb.fuzzer.interleaving;

import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.interleaving.Interleaving.Step;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The events and final rows of an interleaving on one server.
///
/// @param events in the order in which their steps were sent
/// @param rows the final rows, each with the name of its relation
record InterleavingTrace(List<Event> events, List<String> rows) {
  /// @param blockers the connections that `pg_blocking_pids` names
  /// @param inRowQueue whether PostgreSQL has queued it behind another waiter for a row
  record Wait(Set<Integer> blockers, boolean inRowQueue) {}

  /// @param place of the step in the interleaving
  /// @param waits by connection, once the server has come to rest after this step was sent
  record Event(int place, Step step, Outcome outcome, Map<Integer, Wait> waits) {
    /// The SQLSTATE, or the empty string after a success.
    String state() {
      return outcome instanceof Outcome.Failure failure ? failure.state() : "";
    }

    /// The part of the outcome that is compared.
    String answer() {
      return switch (outcome) {
        case Outcome.Failure failure -> "ERROR " + failure.state();
        case Outcome.Rows result -> result.rows().toString();
        case Outcome.Count count -> count.rows() == 0 ? "ok" : count.text();
      };
    }
  }

  List<Step> steps() {
    return events.stream().map(Event::step).toList();
  }

  Event at(int place) {
    return events.stream().filter(event -> event.place() == place).findFirst().orElseThrow();
  }

  /// The event after which the answer to this one came: itself, unless it waited.
  Event end(Event event) {
    return events.stream()
        .skip(events.indexOf(event))
        .filter(later -> !later.waits().containsKey(event.step().connection()))
        .findFirst()
        .orElse(events.getLast());
  }

  /// Tells how long a step waited and what it answered.
  String story(Event event) {
    Event end = end(event);
    return (end.equals(event) ? "" : "waits until \"" + end.step().text() + "\", then ")
        + event.answer();
  }

  boolean isLike(InterleavingTrace other) {
    return rows.equals(other.rows)
        && events.stream()
            .map(this::story)
            .toList()
            .equals(other.events.stream().map(other::story).toList());
  }
}
