package io.massifdb.planner.peek;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.tree.Expression.Parameter;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PartitionChoice;
import io.massifdb.planner.statistics.ColumnStatistics;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The planner's only access to the values of a run: parameters, settings and the time.
///
/// The planner never gets such a value. It asks a [Question] about it, and the question and its
/// answer become part of the plan's [Guard]. The plan still reads the values when it runs, so it
/// serves all runs that pass the guard. A generic plan is made with [RunValues#NONE]; its guard
/// tells whether values could change the plan at all.
///
/// Each planning of a statement has its own instance. The static methods use the current one; if
/// there is none, they know only constants.
public final class Peeking {
  private static final ScopedValue<Peeking> CURRENT = ScopedValue.newInstance();

  private final RunValues values;
  private final boolean isPlanning;
  private final Map<Question, Integer> answers = new LinkedHashMap<>();

  /// The join search asks for the same share many times.
  private final Map<Question, Double> shares = new HashMap<>();

  /// By identity, because the planner also makes up parameters to stand for unknown values.
  private final Set<Expression> parameters = Collections.newSetFromMap(new IdentityHashMap<>(4));

  /// The partitioned tables of which a run reads one partition, and their columns by the statistics
  /// of any partition.
  private final Set<Long> choosing = new HashSet<>();

  private final IdentityHashMap<ColumnStatistics, ChosenShare.Column> chosen =
      new IdentityHashMap<>(1);

  public Peeking(RunValues values) {
    this(values, true);
  }

  private Peeking(RunValues values, boolean isPlanning) {
    this.values = values;
    this.isPlanning = isPlanning;
  }

  public <T> T during(Supplier<T> planning) {
    return ScopedValue.where(CURRENT, this).call(planning::get);
  }

  /// Lets the estimates of a finished plan see these values.
  public static <T> T estimating(RunValues values, Supplier<T> work) {
    return new Peeking(values, false).during(work);
  }

  /// Returns the questions asked so far, with their answers.
  public Guard guard() {
    return answers.isEmpty() ? Guard.NONE : new Guard(answers);
  }

  public static Parameter parameter(int index, SqlType type) {
    Parameter parameter = new Parameter(index, type);
    if (CURRENT.isBound()) {
      CURRENT.get().parameters.add(parameter);
    }
    return parameter;
  }

  /// The value of a condition that depends on parameters alone; null if it is not known. The plan
  /// may rely on it. Settings do not count, because a statement can change them while it runs.
  public static @Nullable Constant truth(Expression condition) {
    if (condition instanceof Constant constant) {
      return constant;
    }
    Peeking current = about(condition);
    if (current == null
        || !ExpressionTree.any(condition, Parameter.class::isInstance)
        || ExpressionTree.any(condition, Peeking::isStable)) {
      return null;
    }
    current.note(new Question.Truth(condition));
    return current.values.of(condition);
  }

  private static boolean isStable(Expression node) {
    return switch (node) {
      case Expression.Call call -> call.function().isStable();
      case Expression.Quantified quantified -> quantified.operator().isStable();
      default -> false;
    };
  }

  /// An estimate of a limit, of an offset, or of the length of an array.
  ///
  /// @param guess for a value that is not known
  public static double count(Expression value, double guess) {
    Question.Count question = new Question.Count(value);
    Peeking current = about(value);
    if (current == null) {
      return question.estimate(RunValues.NONE).orElse(guess);
    }
    current.note(question);
    return question.estimate(current.values).orElse(guess);
  }

  /// Says that each run reads one of the table's partitions. From now on a share of any of them is
  /// that of the partition which the run reads. For a table that is read twice, the first call
  /// counts.
  public static void chooses(
      long tableId, PartitionChoice choice, Supplier<List<ChosenShare.Leaf>> statistics) {
    if (!CURRENT.isBound() || !CURRENT.get().isPlanning || !CURRENT.get().choosing.add(tableId)) {
      return;
    }
    Peeking current = CURRENT.get();
    List<ChosenShare.Leaf> leaves = statistics.get();
    // The plan keeps the test, which therefore must not hold on to the values of this run.
    Set<Expression> real = current.parameters;
    var partitions = new ChosenShare.Partitions(choice, leaves, it -> isComputable(it, real));
    Map<String, ChosenShare.Column> columns = new HashMap<>();
    for (ChosenShare.Leaf leaf : leaves) {
      for (ColumnDescriptor column : leaf.table().publicColumns()) {
        ColumnStatistics own = leaf.statistics().column(column.id());
        if (own != null) {
          current.chosen.put(
              own,
              columns.computeIfAbsent(
                  column.name(), name -> new ChosenShare.Column(partitions, name, own)));
        }
      }
    }
  }

  private double estimate(ChosenShare question) {
    note(question);
    Double known = shares.get(question);
    if (known == null) {
      known = question.estimate(values);
      shares.put(question, known);
    }
    return known;
  }

  public static double share(ColumnShare question) {
    boolean varies = false;
    for (Expression input : question.inputs()) {
      varies = varies || about(input) != null;
    }
    if (!varies) {
      return question.estimate(RunValues.NONE::of);
    }
    Peeking current = CURRENT.get();
    ChosenShare.Column column = current.chosen.get(question.column());
    return column != null && current.mayComputeAll(question)
        ? current.estimate(column.ask(question))
        : current.shares.computeIfAbsent(question, _ -> current.estimate(question));
  }

  public static double share(PatternShare question) {
    if (!CURRENT.isBound()) {
      return question.estimate(RunValues.NONE);
    }
    Peeking current = CURRENT.get();
    boolean varies = about(question.pattern()) != null;
    ChosenShare.Column column = current.chosen.get(question.column());
    if (varies && column != null) {
      return current.estimate(column.ask(question));
    }
    if (varies) {
      current.note(question);
    }
    return current.shares.computeIfAbsent(
        question, _ -> question.estimate(varies ? current.values : RunValues.NONE));
  }

  /// Values that cannot be computed early, such as those of an outer row, stay unknown.
  private double estimate(ColumnShare question) {
    if (!mayComputeAll(question)) {
      return question.estimate(RunValues.NONE::of);
    }
    note(question);
    return question.estimate(values::of);
  }

  /// Returns the current instance if the value is not a constant and can be computed before the
  /// run, else null.
  private static @Nullable Peeking about(Expression value) {
    return !(value instanceof Constant) && CURRENT.isBound() && CURRENT.get().mayCompute(value)
        ? CURRENT.get()
        : null;
  }

  private boolean mayComputeAll(ColumnShare question) {
    return Each.all(question.inputs(), it -> it instanceof Constant || mayCompute(it));
  }

  private boolean mayCompute(Expression value) {
    return isPlanning ? isComputable(value, parameters) : RunValues.isComputable(value);
  }

  private static boolean isComputable(Expression value, Set<Expression> parameters) {
    return RunValues.isComputable(value)
        && !ExpressionTree.any(value, it -> it instanceof Parameter && !parameters.contains(it));
  }

  private void note(Question question) {
    answers.computeIfAbsent(question, it -> it.answer(values));
  }
}
