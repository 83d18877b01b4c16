package io.massifdb.planner.effects;

import io.massifdb.expression.call.Effect;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Mutation;
import io.massifdb.planner.plan.PhysicalPlan.WithSteps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;

/// Finds the nodes of an [EvaluationOrder], in one walk from the leaves of a plan to its root.
///
/// The walk collects each node through which rows with effects stream. These run row by row only if
/// something in the plan can observe the order of the calls. A lone `nextval` does not qualify: it
/// numbers a batch just as it would number single rows.
final class OrderAnalysis {
  private final LongFunction<Effect> routines;
  private final List<PhysicalPlan> nodes = new ArrayList<>();
  private final Map<Integer, Effects> ctes = new HashMap<>();
  private final Map<String, Effects> steps = new HashMap<>();
  private Set<String> sequences = new HashSet<>();

  /// Whether a value comes from a stable routine, which may call `currval`.
  private boolean observes;

  private boolean orderMatters;

  /// @param perRow the effect of the calls that a node makes when it is asked for another row
  /// @param total also includes the calls that it makes before its first row
  private record Effects(Effect perRow, Effect total) {
    static final Effects NONE = new Effects(Effect.NONE, Effect.NONE);
  }

  private OrderAnalysis(LongFunction<Effect> routines) {
    this.routines = routines;
  }

  static List<PhysicalPlan> rowByRowNodes(
      PhysicalPlan plan, LongFunction<Effect> routines, boolean isCursor) {
    OrderAnalysis analysis = new OrderAnalysis(routines);
    Effects effects = analysis.visit(plan);
    if (isCursor) {
      analysis.mayStopEarly(effects);
    }
    boolean drawsAreSeen = analysis.observes && !analysis.sequences.isEmpty();
    return analysis.orderMatters || drawsAreSeen ? analysis.nodes : List.of();
  }

  private Effects visit(PhysicalPlan node) {
    Work.checkpoint();
    return switch (node) {
      case Mutation write -> write(write);
      case WithSteps with ->
          with.outcome() == PhysicalPlan.Outcome.MERGE ? merge(with) : steps(with);
      case PhysicalPlan.WithCtes with -> {
        with.ctes().forEach(cte -> ctes.put(cte.id(), visit(cte.plan())));
        yield collected(node, visit(with.body()));
      }
      case PhysicalPlan.CteScan scan -> collected(node, ctes.getOrDefault(scan.id(), Effects.NONE));
      case PhysicalPlan.StoredScan scan ->
          collected(node, steps.getOrDefault(scan.name(), Effects.NONE));
      default -> collected(node, read(node));
    };
  }

  private Effects collected(PhysicalPlan node, Effects effects) {
    if (effects.perRow() != Effect.NONE) {
      nodes.add(node);
    }
    return effects;
  }

  private Effects read(PhysicalPlan node) {
    List<Effects> inputs =
        node instanceof PhysicalPlan.SetOperation || node instanceof PhysicalPlan.Append
            ? inTurn(node.children())
            : Each.map(node.children(), this::visit);
    Effect own = calls(node).effect();

    Effect streamed = own;
    Effect total = own;
    for (Effects input : inputs) {
      streamed = streamed.and(input.perRow());
      total = total.and(input.total());
    }
    if (node instanceof PhysicalPlan.Limit
        || (node instanceof PhysicalPlan.Apply apply && !apply.kind().outputsBothSides())) {
      mayStopEarly(inputs.getLast());
    }
    Effect perRow =
        switch (node) {
          case PhysicalPlan.Incremental it when !it.presorted().isEmpty() -> streamed;
          case PhysicalPlan.Sort _,
              PhysicalPlan.TopN _,
              PhysicalPlan.Aggregate _,
              PhysicalPlan.Window _,
              PhysicalPlan.Gather _,
              PhysicalPlan.Broadcast _,
              PhysicalPlan.FunctionScan _ ->
              Effect.NONE;
          case PhysicalPlan.HashJoin _, PhysicalPlan.NestedLoopJoin _ ->
              own.and(inputs.getFirst().perRow());
          case PhysicalPlan.Apply _, PhysicalPlan.Recursion _ ->
              streamed.and(inputs.getLast().total());
          case PhysicalPlan.SetOperation _ -> total;
          default -> streamed;
        };
    return new Effects(perRow, total);
  }

  /// Inputs that run one after the other, such as the rows of VALUES, may share a sequence.
  private List<Effects> inTurn(List<PhysicalPlan> inputs) {
    Set<String> before = sequences;
    Set<String> after = new HashSet<>(before);
    List<Effects> effects = new ArrayList<>();
    for (PhysicalPlan input : inputs) {
      sequences = new HashSet<>(before);
      effects.add(visit(input));
      after.addAll(sequences);
    }
    sequences = after;
    return effects;
  }

  private void mayStopEarly(Effects input) {
    orderMatters |= input.perRow().isAtLeast(Effect.COMPUTES);
  }

  private NodeCalls calls(PhysicalPlan node) {
    NodeCalls calls = new NodeCalls(node, routines);
    orderMatters |= calls.effect() == Effect.COMPUTES || calls.effect().isAtLeast(Effect.SESSION);
    observes |= calls.callsStableRoutine() && !(node instanceof Mutation);
    for (String sequence : calls.sequences()) {
      orderMatters |=
          !sequences.add(sequence)
              || (sequences.size() > 1 && sequences.contains(NodeCalls.ANY_SEQUENCE));
    }
    return calls;
  }

  /// Writing one row costs nearly as much as writing a batch, so rows that are computed one by one
  /// are still written in batches unless a call could observe that.
  private Effects write(Mutation write) {
    Effects input = visit(write.input());
    NodeCalls calls = calls(write);
    Effect own = calls.effect();
    for (PhysicalPlan query : calls.queries()) {
      own = own.and(visit(query).total());
    }
    Effect withTriggers = own.and(calls.triggers());
    boolean sharesState =
        (withTriggers.isAtLeast(Effect.SESSION) && input.perRow().isAtLeast(Effect.DRAWS))
            || (withTriggers != Effect.NONE && input.perRow().isAtLeast(Effect.SESSION));
    orderMatters |= sharesState;
    if (sharesState || input.perRow() == Effect.TABLES || own.isAtLeast(Effect.DRAWS)) {
      nodes.addAll(NodeCalls.writers(write));
    }
    return new Effects(withTriggers.and(input.perRow()), withTriggers.and(input.total()));
  }

  private Effects steps(WithSteps with) {
    List<Effects> parts = new ArrayList<>();
    for (PhysicalPlan.Step step : with.steps()) {
      parts.add(visit(step.plan()));
      steps.put(step.name(), parts.getLast());
    }
    parts.add(visit(with.body()));
    // A later part may look at the session or the tables after each row that a step returns.
    Effect later = parts.getLast().total();
    for (int i = with.steps().size() - 1; i >= 0; i--) {
      if (later.isAtLeast(Effect.SESSION)
          && with.steps().get(i).plan() instanceof Mutation write
          && write.returning() != null) {
        nodes.addAll(NodeCalls.writers(write));
      }
      later = later.and(parts.get(i).total());
    }
    if (later.isAtLeast(Effect.DRAWS)) {
      nodes.add(with);
    }
    return new Effects(parts.getLast().perRow(), later);
  }

  private Effects merge(WithSteps merge) {
    PhysicalPlan.Step join = merge.steps().getFirst();
    Effects joined = visit(join.plan());
    steps.put(join.name(), joined);
    List<Mutation> clauses =
        merge.children().stream()
            .filter(Mutation.class::isInstance)
            .map(Mutation.class::cast)
            .toList();
    int before = nodes.size();
    Effect total = joined.total();
    for (Mutation clause : clauses) {
      total = total.and(visit(clause).total());
    }
    boolean writesRowByRow =
        Each.any(nodes.subList(before, nodes.size()), Mutation.class::isInstance);
    Effects returned = merge.body() instanceof Mutation ? Effects.NONE : visit(merge.body());
    // RETURNING may look at the session or the tables after each row.
    if (returned.total().isAtLeast(Effect.SESSION)) {
      writesRowByRow = true;
      nodes.add(merge.body());
    }
    boolean clausesInteract = MergeClauses.interact(clauses, routines);
    orderMatters |= clausesInteract;
    if (clausesInteract || writesRowByRow) {
      nodes.add(merge);
      clauses.forEach(it -> nodes.addAll(NodeCalls.writers(it)));
      keepSourceOrder(join.plan());
    }
    return new Effects(Effect.NONE, total.and(returned.total()));
  }

  /// Makes the source's joins work row by row, because a batched outer join delivers the unmatched
  /// rows last.
  private void keepSourceOrder(PhysicalPlan node) {
    switch (node) {
      case PhysicalPlan.WithCtes with -> keepSourceOrder(with.body());
      case PhysicalPlan.Binary _, PhysicalPlan.LookupJoin _ -> {
        nodes.add(node);
        keepSourceOrder(node.children().getFirst());
      }
      case PhysicalPlan.Unary unary -> keepSourceOrder(unary.input());
      default -> {}
    }
  }
}
