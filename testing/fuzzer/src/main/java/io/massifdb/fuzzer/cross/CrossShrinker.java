package io.massifdb.fuzzer.cross;

import io.massifdb.fuzzer.cases.Reducer;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.cross.CrossRun.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Shortens a case while it shows the same kind of difference.
///
/// Each attempt plays a whole case. So the steps go first, in one sweep for each size of a gap, and
/// [Reducer] then works within each step that is left.
final class CrossShrinker {
  private final Function<List<Tree>, Optional<Finding>> play;
  private int attemptsLeft;
  private Finding smallest;

  CrossShrinker(Function<List<Tree>, Optional<Finding>> play, Finding found, int attempts) {
    this.play = play;
    this.smallest = found;
    this.attemptsLeft = attempts;
  }

  Finding shrink() {
    shows(smallest.effective());
    for (String table : List.of("t3", "t2", "t1")) {
      shows(smallest.steps().stream().filter(step -> !step.text().contains(table)).toList());
    }
    for (int gap = smallest.steps().size() / 2; gap > 1; gap /= 2) {
      sweep(gap);
    }
    sweep(1);
    for (int i = smallest.steps().size() - 1; i >= 0; i--) {
      reduce(i);
    }
    sweep(1);
    return smallest;
  }

  /// Goes backwards, so that the users of an object are removed before its definition is tried. The
  /// last step mostly shows the difference, so it is only tried alone.
  private void sweep(int gap) {
    int end = smallest.steps().size() - (gap > 1 ? 1 : 0);
    while (end > 0) {
      List<Tree> rest = new ArrayList<>(smallest.steps());
      rest.subList(Math.max(0, end - gap), end).clear();
      shows(rest);
      end = Math.min(end - gap, smallest.steps().size());
    }
  }

  private void reduce(int place) {
    List<Tree> steps = new ArrayList<>(smallest.steps());
    if (place < steps.size()) {
      Reducer reducer =
          new Reducer(
              step -> {
                steps.set(place, step);
                return shows(steps);
              },
              attemptsLeft);
      reducer.reduce(steps.get(place));
    }
  }

  private boolean shows(List<Tree> steps) {
    if (attemptsLeft <= 0 || steps.equals(smallest.steps())) {
      return false;
    }
    attemptsLeft--;
    String kind = smallest.difference().kind();
    Optional<Finding> found = play.apply(steps).filter(it -> it.difference().kind().equals(kind));
    smallest = found.orElse(smallest);
    return found.isPresent();
  }
}
