package io.massifdb.sqlengine.statement.explain;

import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.planner.cost.CardinalityEstimator;
import io.massifdb.planner.cost.PlanCosts;
import io.massifdb.planner.explain.Explanation;
import io.massifdb.planner.explain.Field;
import io.massifdb.planner.explain.StructuredFormat;
import io.massifdb.planner.peek.Peeking;
import io.massifdb.planner.peek.RunValues;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.TriggerTimes;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Implements EXPLAIN: checks the options, plans the statement, runs it for ANALYZE, and formats
/// the plan.
public final class Explainer {
  private final StatementPlanner planner;
  private final Clock clock;
  private final PlanExecutor executor;
  private final Utility.Explain explain;

  /// Null for text.
  private final @Nullable StructuredFormat format;

  private final boolean costs;
  private final boolean summary;
  private final boolean generic;

  /// `none`, `text` or `binary`.
  private final String serialize;

  /// @throws SqlException for invalid options and statements that cannot be explained
  public Explainer(
      StatementPlanner planner, Clock clock, PlanExecutor executor, Utility.Explain explain) {
    this.planner = planner;
    this.clock = clock;
    this.executor = executor;
    this.explain = explain;
    if (!(explain.statement() instanceof Statement.Planned)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "only queries and DML statements can be explained");
    }
    explain.options().keySet().forEach(Explainer::check);
    this.format = format(explain);
    this.costs = Boolean.parseBoolean(explain.options().getOrDefault("costs", "true"));
    this.summary =
        Boolean.parseBoolean(
            explain.options().getOrDefault("summary", Boolean.toString(explain.analyze())));
    this.generic = isGeneric(explain);
    this.serialize = serializedAs(explain.options().getOrDefault("serialize", "none"));
    if (generic && explain.analyze()) {
      throw SqlException.invalidParameter(
          "EXPLAIN options ANALYZE and GENERIC_PLAN cannot be used together");
    }
    for (String measured : List.of("wal", "timing")) {
      if (Boolean.parseBoolean(explain.options().get(measured)) && !explain.analyze()) {
        throw SqlException.invalidParameter(
            "EXPLAIN option " + measured.toUpperCase(Locale.ROOT) + " requires ANALYZE");
      }
    }
    if (!serialize.equals("none") && !explain.analyze()) {
      throw SqlException.invalidParameter("EXPLAIN option SERIALIZE requires ANALYZE");
    }
  }

  private static String serializedAs(String value) {
    return switch (value) {
      case "off", "none" -> "none";
      case "true", "text" -> "text";
      case "binary" -> value;
      default ->
          throw SqlException.invalidParameter(
              "unrecognized value for EXPLAIN option \"serialize\": \"" + value + "\"");
    };
  }

  private static void check(String name) {
    switch (name) {
      case "verbose", "costs", "settings", "buffers", "wal", "timing", "summary" -> {}
      case "format", "generic_plan", "serialize", "memory" -> {}
      default ->
          throw new SqlException(
              SqlState.SYNTAX_ERROR, "unrecognized EXPLAIN option \"" + name + "\"");
    }
  }

  /// Whether the statement is planned without the values of its parameters.
  public static boolean isGeneric(Utility.Explain explain) {
    return Boolean.parseBoolean(explain.options().getOrDefault("generic_plan", "false"));
  }

  private static @Nullable StructuredFormat format(Utility.Explain explain) {
    String name = explain.options().getOrDefault("format", "text");
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "text" -> null;
      case "json" -> StructuredFormat.JSON;
      case "yaml" -> StructuredFormat.YAML;
      case "xml" -> StructuredFormat.XML;
      default ->
          throw SqlException.invalidParameter(
              "unrecognized value for EXPLAIN option \"format\": \"" + name + "\"");
    };
  }

  public static Column column(Utility.Explain explain) {
    SqlType type =
        switch (format(explain)) {
          case JSON -> SqlType.JSON;
          case XML -> SqlType.of(TypeKind.XML);
          case YAML -> SqlType.TEXT;
          case null -> SqlType.TEXT;
        };
    return new Column("QUERY PLAN", 0, 0, type, (short) 0);
  }

  /// Returns the result rows. ANALYZE measures `atEnd` as part of the statement.
  public List<String> explain(ParsedStatement inner, Arguments arguments, Runnable atEnd) {
    long started = nanos();
    PlannedStatement plan =
        generic
            ? executor.plans().of(inner, arguments.types())
            : executor.plans().forRun(inner, arguments.types(), arguments.values());
    executor.requireRights(plan);
    executor.requireReplicaIdentities(plan);
    double planningMillis = (nanos() - started) / 1e6;
    PlanProfile profile = new PlanProfile(this::nanos);
    List<Map.Entry<String, Double>> times = new ArrayList<>();
    if (summary) {
      times.add(Map.entry("Planning Time", planningMillis));
    }
    TriggerTimes triggers = new TriggerTimes(this::nanos);
    Serialization output =
        new Serialization(
            serialize.equals("binary"),
            plan.types(),
            executor.evaluation(arguments.values()),
            this::nanos);
    boolean serializes = !serialize.equals("none");
    if (explain.analyze()) {
      Consumer<Batch> rows = serializes && plan.givesRows() ? output::add : _ -> {};
      long begun = nanos();
      arguments.requireFor(inner);
      executor
          .triggers()
          .measuring(
              triggers,
              () -> executor.runProfiled(plan, arguments, profile, rows, output::restart, atEnd));
      if (summary) {
        times.add(Map.entry("Execution Time", (nanos() - begun) / 1e6));
      }
    }
    RunValues values =
        generic ? RunValues.NONE : executor.plans().visibleValues(arguments.values());
    CardinalityEstimator estimator = new CardinalityEstimator(planner.statistics());
    Explanation explanation =
        Peeking.estimating(
            values, () -> Explanation.of(plan.plan(), estimator::rows, profile::run, costs));
    if (format != null) {
      Field.Group result =
          Peeking.estimating(values, () -> explanation.fields(new PlanCosts(estimator)::of));
      if (explain.analyze()) {
        result.add("Triggers", triggers.fields());
      }
      if (serializes) {
        result.add("Serialization", output.fields());
      }
      times.forEach(it -> result.add(it.getKey(), new Field.Literal(millis(it))));
      return List.of(format.print(result));
    }
    List<String> lines = new ArrayList<>(explanation.text());
    lines.addAll(triggers.lines());
    if (serializes) {
      lines.add(output.line());
    }
    times.forEach(it -> lines.add(it.getKey() + ": " + millis(it) + " ms"));
    return Collections.unmodifiableList(lines);
  }

  private static String millis(Map.Entry<String, Double> time) {
    return String.format(Locale.ROOT, "%.3f", time.getValue());
  }

  private long nanos() {
    return clock.monotonicNanos();
  }
}
