package io.massifdb.fuzzer.interleaving;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.interleaving.Interleaving.Step;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Event;
import io.massifdb.fuzzer.interleaving.InterleavingTrace.Wait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The two traces of an interleaving whose steps stand in the order in which PostgreSQL got them.
record InterleavingComparison(
    Interleaving tested, InterleavingTrace expected, InterleavingTrace actual) {
  /// The gravest comes first. Wrong rows and aborts are always named, so that a difference of waits
  /// does not hide them.
  List<CrossDifference> differences() {
    List<CrossDifference> found = new ArrayList<>();
    Optional<Integer> delayed = waitForPreparedSearch();
    try {
      // A write that has waited for the decision may answer otherwise, and then leaves other rows.
      if (delayed.isEmpty() || first(this::answer).isEmpty()) {
        CrossDifference.requireEqual(
            "final rows", "PostgreSQL", expected.rows(), "MassifDB", actual.rows());
      }
    } catch (CrossDifference e) {
      found.add(e);
    }
    first(this::abort).ifPresent(found::add);
    if (delayed.isPresent()) {
      first(place -> endsBefore(place, delayed.get()) ? answer(place) : Optional.empty())
          .ifPresent(found::add);
    } else if (!waitsOnlyBeforeRefusal()) {
      first(this::waits)
          .or(() -> first(this::answer))
          .or(() -> first(this::hiddenWait))
          .ifPresent(found::add);
    }
    return found;
  }

  /// Whether the first wait that differs is the listed one: a write breaks a constraint, which one
  /// server finds before it waits for a row and the other afterwards. Later steps then run in
  /// another order, so their waits and answers cannot be compared.
  boolean waitsOnlyBeforeRefusal() {
    return first(this::loneWaiter)
        .filter(ours -> {
          Event theirs = expected.events().get(ours.place());
          return failsOnlyLater(ours, theirs)
              || (ours.state().startsWith("23") && theirs.state().startsWith("23"));
        })
        .isPresent();
  }

  /// Returns the moment of the first wait that differs, if it is the listed one: a prepared
  /// transaction has searched a table for a constraint, and a write of that table waits for it
  /// alone. The search for the children of a removed key of `parent` has no index, and that for the
  /// overlaps of a new row of `term` covers its whole room.
  Optional<Integer> waitForPreparedSearch() {
    return first(moment -> loneWaiter(moment).map(_ -> moment))
        .filter(moment -> {
          Step waiter = loneWaiter(moment).orElseThrow().step();
          Wait wait = actual.events().get(moment).waits().get(waiter.connection());
          return wait != null
              && wait.blockers().size() == 1
              && preparedChanges(wait.blockers().iterator().next(), moment)
                  .anyMatch(change -> searchesTableOf(change, waiter.sql()));
        });
  }

  private boolean searchesTableOf(String change, String write) {
    String writes = "(INSERT INTO|UPDATE|DELETE FROM|MERGE INTO) ";
    if (change.matches("(DELETE FROM parent|UPDATE parent SET id =) .*")) {
      return write.matches(writes + "child .*")
          || (write.matches(writes + "loose .*")
              && tested.mentions("ALTER TABLE loose ADD CONSTRAINT fk"));
    }
    return change.matches("(INSERT INTO term VALUES|UPDATE term SET during =) .*")
        && write.matches(writes + "term .*");
  }

  /// Returns the statements that have changed rows in the connection's transaction, if that is
  /// prepared at this moment.
  private Stream<String> preparedChanges(int connection, int moment) {
    List<Event> block =
        actual.events().subList(0, moment + 1).reversed().stream()
            .filter(it -> it.step().connection() == connection)
            .takeWhile(it -> !it.step().sql().equals("BEGIN"))
            .toList();
    return block.isEmpty() || !block.getFirst().step().sql().equals(InterleavingPrepared.PREPARE)
        ? Stream.empty()
        : block.stream()
            .filter(it -> it.state().isEmpty() && !it.answer().matches("ok|\\[]"))
            .map(it -> it.step().sql());
  }

  private boolean endsBefore(int place, int moment) {
    return actual.events().indexOf(actual.end(actual.at(place))) < moment;
  }

  /// Whether only MassifDB has refused to change a row that a view with a condition hides.
  boolean upsertsHiddenRow() {
    return tested.mentions("AS SELECT id, v FROM item WHERE")
        && actual.events().stream()
            .anyMatch(event ->
                event.step().sql().matches("INSERT INTO item_view .* DO UPDATE .*")
                    && event.state().equals("55000")
                    && !expected.events().get(event.place()).state().equals("55000"));
  }

  private <T> Optional<T> first(IntFunction<Optional<T>> check) {
    return IntStream.range(0, tested.steps().size())
        .mapToObj(check)
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<CrossDifference> abort(int place) {
    Event event = actual.at(place);
    return event.state().startsWith("40")
            && !event.state().equals(expected.events().get(place).state())
            && !failsOnlyLater(event, expected.events().get(place))
        ? difference(event.state() + " that PostgreSQL lacks", event)
        : Optional.empty();
  }

  /// Whether PostgreSQL has refused the new row of an UPDATE at once, while MassifDB has waited for
  /// the old row and then found it in another partition. The statement fails on both servers, so
  /// this counts as a difference of waits.
  private boolean failsOnlyLater(Event ours, Event theirs) {
    return theirs.state().equals("23514")
        && expected.end(theirs).equals(theirs)
        && !actual.end(ours).equals(ours)
        && ours.outcome().text().contains("already moved to another partition");
  }

  private Optional<CrossDifference> waits(int moment) {
    return loneWaiter(moment)
        .flatMap(event -> {
          boolean here = actual.events().get(moment).waits().containsKey(event.step().connection());
          return difference(
              "waits: " + verb(event) + " waits only in " + (here ? "MassifDB" : "PostgreSQL"),
              event);
        });
  }

  /// Returns a statement that waits on only one of the servers at this moment.
  private Optional<Event> loneWaiter(int moment) {
    for (int connection = 0; connection < Interleaving.CONNECTIONS_MAX; connection++) {
      boolean waits = actual.events().get(moment).waits().containsKey(connection);
      if (waits != expected.events().get(moment).waits().containsKey(connection)) {
        return Optional.of(latest(connection, moment));
      }
    }
    return Optional.empty();
  }

  private Optional<CrossDifference> answer(int place) {
    Event event = actual.at(place);
    return event.answer().equals(expected.events().get(place).answer())
        ? Optional.empty()
        : difference(("answer: " + verb(event) + " " + event.state()).strip(), event);
  }

  private Optional<CrossDifference> hiddenWait(int moment) {
    return actual.events().get(moment).waits().entrySet().stream()
        .filter(it -> it.getValue().blockers().isEmpty())
        .findFirst()
        .flatMap(
            it -> difference("waits: pg_blocking_pids names nobody", latest(it.getKey(), moment)));
  }

  private Event latest(int connection, int moment) {
    int place = moment;
    while (tested.steps().get(place).connection() != connection) {
      place--;
    }
    return actual.at(place);
  }

  private static String verb(Event event) {
    String sql = event.step().sql();
    if (sql.contains("advisory")) {
      return "an advisory lock";
    }
    return sql.matches("SELECT .* FOR .*") ? "a locking SELECT" : CrossDifference.verb(sql);
  }

  private static Optional<CrossDifference> difference(String kind, Event event) {
    String error = event.state().isEmpty() ? "" : "\n" + event.outcome().text();
    return Optional.of(new CrossDifference(kind, event.step().text() + error));
  }

  String script() {
    StringBuilder out = new StringBuilder(InterleavingSchema.script(tested));
    out.append("-- Each connection runs at ").append(tested.isolation()).append(".\n");
    for (Event event : actual.events()) {
      String theirs = expected.story(expected.events().get(event.place()));
      String ours = actual.story(event);
      out.append(event.step().text()).append(';');
      if (!theirs.equals(ours)) {
        out.append("\n   -- PostgreSQL: ")
            .append(theirs)
            .append("\n   -- MassifDB:   ")
            .append(ours);
      } else if (!ours.equals("ok")) {
        out.append(" -- ").append(ours);
      }
      out.append('\n');
    }
    return out.toString();
  }
}
