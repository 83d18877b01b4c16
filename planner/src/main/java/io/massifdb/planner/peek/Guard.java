package io.massifdb.planner.peek;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// A plan's assumptions about the values of a run: the planner's questions with their answers. The
/// plan fits every run that gives the same answers.
public record Guard(Map<Question, Integer> answers) {
  public static final Guard NONE = new Guard(Map.of());

  public Guard {
    answers = Collections.unmodifiableMap(new LinkedHashMap<>(answers));
  }

  /// Returns the answers that the plan's correctness depends on.
  public Map<Question, Integer> facts() {
    Map<Question, Integer> facts = new HashMap<>(answers);
    facts.entrySet().removeIf(it -> !it.getKey().isFact() || it.getValue() == Question.UNKNOWN);
    return facts;
  }
}
