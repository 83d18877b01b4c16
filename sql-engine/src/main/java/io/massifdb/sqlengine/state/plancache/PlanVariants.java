package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.planner.peek.Guard;
import io.massifdb.planner.peek.Question;
import io.massifdb.planner.peek.RunValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The plans of one statement for different classes of values. They are attached to its generic
/// plan, so they expire with it and are shared by the same sessions.
///
/// A run takes the first variant whose [Guard] its values pass. If there is none, the statement is
/// planned for these values and the plan is added. Once the list is full, a variant whose estimates
/// are one class off is accepted, so that a statement with many parameters is not planned on every
/// run. Facts must always match exactly. Thread-safe.
public final class PlanVariants {
  static final int VARIANTS_MAX = 64;

  private final Guard guard;
  private final boolean varies;
  private final ReentrantLock lock = new ReentrantLock();
  private volatile Choice choice;

  /// @param guard the guard of the plan that the variants are attached to
  /// @param varies whether other values may give another plan
  PlanVariants(Guard guard, boolean varies) {
    this.guard = guard;
    this.varies = varies;
    this.choice = varies ? new Choice(List.of(new Variant(guard, null))) : Choice.EMPTY;
  }

  /// @param plan null for the generic plan; variants with equal plans share one object
  private record Variant(Guard guard, @Nullable PlannedStatement plan) {}

  /// The variants with their questions numbered, so that a run answers each at most once.
  private static final class Choice {
    static final Choice EMPTY = new Choice(List.of());

    final List<Variant> variants;
    private final List<Question> questions;

    /// For each variant the numbers of its questions, and its answers to them.
    private final int[][] asked;

    private final int[][] expected;

    Choice(List<Variant> variants) {
      this.variants = variants;
      this.asked = new int[variants.size()][];
      this.expected = new int[variants.size()][];
      Map<Question, Integer> numbers = new LinkedHashMap<>();
      for (int i = 0; i < variants.size(); i++) {
        Map<Question, Integer> answers = variants.get(i).guard().answers();
        asked[i] = new int[answers.size()];
        expected[i] = new int[answers.size()];
        int place = 0;
        for (Map.Entry<Question, Integer> answer : answers.entrySet()) {
          asked[i][place] = numbers.computeIfAbsent(answer.getKey(), _ -> numbers.size());
          expected[i][place++] = answer.getValue();
        }
      }
      this.questions = List.copyOf(numbers.keySet());
    }

    @Nullable Variant find(RunValues values) {
      int[] answers = new int[questions.size()];
      boolean[] answered = new boolean[questions.size()];
      int toleranceMax = variants.size() < VARIANTS_MAX ? 0 : 1;
      for (int tolerance = 0; tolerance <= toleranceMax; tolerance++) {
        for (int i = 0; i < variants.size(); i++) {
          boolean fits = true;
          for (int place = 0; fits && place < asked[i].length; place++) {
            int number = asked[i][place];
            Question question = questions.get(number);
            if (!answered[number]) {
              answers[number] = question.answer(values);
              answered[number] = true;
            }
            long distance = Math.abs((long) answers[number] - expected[i][place]);
            fits = distance <= (question.isFact() ? 0 : tolerance);
          }
          if (fits) {
            return variants.get(i);
          }
        }
      }
      return null;
    }
  }

  public boolean varies() {
    return varies;
  }

  /// Returns the number of plans other than the generic one.
  int size() {
    if (!varies) {
      return 0;
    }
    Set<PlannedStatement> plans = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Variant variant : choice.variants) {
      if (variant.plan() != null) {
        plans.add(variant.plan());
      }
    }
    return plans.size();
  }

  /// Chooses the plan for a run.
  ///
  /// @param generic the generic plan, valid in `catalog`
  /// @param planner plans for these values
  /// @param added runs after a variant was added
  public PlannedStatement choose(
      PlannedStatement generic,
      CatalogSnapshot catalog,
      RunValues values,
      Supplier<PlannedStatement> planner,
      Runnable added) {
    Variant found = choice.find(values);
    if (found != null) {
      PlannedStatement known = found.plan();
      if (known == null) {
        return generic;
      }
      PlannedStatement valid = known.in(catalog);
      if (valid == null || valid.catalogVersion() != known.catalogVersion()) {
        replace(known, valid);
      }
      if (valid != null) {
        return valid;
      }
    }
    PlannedStatement planned = planner.get();
    Variant variant = shared(planned, generic, catalog);
    add(variant);
    added.run();
    return variant.plan() == null ? generic : variant.plan();
  }

  /// Reuses an equal plan, whose operators have already derived their parts.
  private Variant shared(
      PlannedStatement planned, PlannedStatement generic, CatalogSnapshot catalog) {
    Guard own = planned.variants().guard;
    // Under other facts, plans that compare as equal may still differ, say in 1.0 and 1.00.
    Map<Question, Integer> facts = own.facts();
    if (facts.equals(guard.facts()) && planned.plan().equals(generic.plan())) {
      return new Variant(own, null);
    }
    for (Variant variant : choice.variants) {
      PlannedStatement other = variant.plan();
      if (other != null
          && other.catalogVersion() == catalog.version()
          && facts.equals(variant.guard().facts())
          && planned.plan().equals(other.plan())
          && other.in(catalog) != null) {
        return new Variant(own, other);
      }
    }
    return new Variant(own, planned);
  }

  private void add(Variant variant) {
    lock.lock();
    try {
      List<Variant> variants = new ArrayList<>(choice.variants);
      // Several sessions may have planned the same class of values at the same time.
      variants.removeIf(it -> it.guard().equals(variant.guard()));
      if (variants.size() == VARIANTS_MAX) {
        variants.removeFirst();
      }
      variants.add(variant);
      choice = new Choice(variants);
    } finally {
      lock.unlock();
    }
  }

  /// @param now null removes the variants that have the plan
  @SuppressWarnings("ReferenceEquality")
  private void replace(PlannedStatement before, @Nullable PlannedStatement now) {
    lock.lock();
    try {
      List<Variant> variants = new ArrayList<>();
      for (Variant variant : choice.variants) {
        if (variant.plan() != before) {
          variants.add(variant);
        } else if (now != null) {
          variants.add(new Variant(variant.guard(), now));
        }
      }
      choice = new Choice(variants);
    } finally {
      lock.unlock();
    }
  }
}
