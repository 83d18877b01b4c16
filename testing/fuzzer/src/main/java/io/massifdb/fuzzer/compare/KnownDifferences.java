package io.massifdb.fuzzer.compare;

import io.massifdb.fuzzer.compare.Outcome.Failure;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/// Differences that `docs/sql/differences.md` explains. A rule tells them by what the two servers
/// said or, where that is not enough, by the text of the statement, and counts by its name.
public final class KnownDifferences {
  /// @param isThis over the statement and the two answers
  private record Rule(String name, BiPredicate<String, Answers> isThis) {}

  private record Answers(Outcome expected, Outcome actual) {
    boolean failedHere(String state, String words) {
      return actual instanceof Failure failure
          && failure.state().equals(state)
          && failure.message().contains(words);
    }
  }

  private static final List<Rule> RULES =
      List.of(
          new Rule(
              "LATERAL across an outer join",
              (sql, answers) ->
                  sql.contains("LATERAL")
                      && !says(answers.expected(), "FROM-clause entry")
                      && answers.failedHere("42P01", "missing FROM-clause entry for table")),
          new Rule(
              "arrays of varchar and of text",
              (_, answers) ->
                  says(answers.expected(), "character varying[]")
                      || says(answers.actual(), "character varying[]")));

  private static boolean says(Outcome outcome, String words) {
    return outcome instanceof Failure failure && failure.message().contains(words);
  }

  private KnownDifferences() {}

  public static Optional<String> name(String sql, Outcome expected, Outcome actual) {
    Answers answers = new Answers(expected, actual);
    return RULES.stream()
        .filter(rule -> rule.isThis().test(sql, answers))
        .map(Rule::name)
        .findFirst();
  }
}
