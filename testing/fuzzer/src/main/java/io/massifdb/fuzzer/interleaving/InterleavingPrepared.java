package io.massifdb.fuzzer.interleaving;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.interleaving.Interleaving.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Has one transaction of a case commit in two phases, with steps of other connections in between.
/// Its own connection rests meanwhile, so a wait for the prepared transaction counts as a wait for
/// that connection.
final class InterleavingPrepared {
  static final String PREPARE = "PREPARE TRANSACTION 'fuzz'";
  static final String COMMIT = "COMMIT PREPARED 'fuzz'";
  static final String ROLLBACK = "ROLLBACK PREPARED 'fuzz'";

  /// MassifDB prepares no transaction that has changed the schema.
  private static final Pattern CHANGES_SCHEMA = Pattern.compile("(ALTER|CREATE|DROP|TRUNCATE) .*");

  private InterleavingPrepared() {}

  static Interleaving maybeAdd(Interleaving drawn, Choices choices) {
    List<Step> steps = new ArrayList<>(drawn.steps());
    List<Integer> commits =
        IntStream.range(0, steps.size())
            .filter(place -> mayPrepare(drawn.steps(), place))
            .boxed()
            .toList();
    if (commits.isEmpty() || choices.percent(60)) {
      return drawn;
    }
    int commit = choices.of(commits);
    int connection = steps.get(commit).connection();
    // The prepare follows the last statement at once, and the decision takes the commit's place.
    int last = commit - 1;
    while (steps.get(last).connection() != connection) {
      last--;
    }
    steps.set(commit, new Step(connection, COMMIT));
    steps.add(
        choices.percent(70) ? last + 1 : choices.between(last + 1, commit),
        new Step(connection, PREPARE));
    return drawn.with(steps);
  }

  private static boolean mayPrepare(List<Step> steps, int place) {
    Step end = steps.get(place);
    return end.sql().equals("COMMIT")
        && steps.subList(0, place).reversed().stream()
            .filter(it -> it.connection() == end.connection())
            .map(Step::sql)
            .takeWhile(it -> !it.equals("BEGIN"))
            .noneMatch(CHANGES_SCHEMA.asMatchPredicate());
  }

  /// Adds the decision if shrinking has removed it, right after the prepare.
  static List<Step> withDecision(List<Step> steps) {
    List<Step> all = new ArrayList<>(steps);
    for (int place = 0; place < steps.size(); place++) {
      Step decision = new Step(steps.get(place).connection(), COMMIT);
      if (steps.get(place).sql().equals(PREPARE) && !steps.contains(decision)) {
        all.add(place + 1, decision);
      }
    }
    return all;
  }

  static OptionalInt connectionOf(Interleaving tested) {
    return tested.steps().stream()
        .filter(it -> it.sql().equals(PREPARE))
        .mapToInt(Step::connection)
        .findFirst();
  }

  static boolean endsBlock(String sql) {
    return sql.matches("COMMIT|ROLLBACK") || sql.equals(PREPARE);
  }
}
