package io.massifdb.planner.scripts;

import io.massifdb.planner.Planner;
import io.massifdb.planner.explain.Explanation;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.testkit.script.Directive;
import io.massifdb.testkit.script.Script;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The directives of one script:
///
/// - `ddl`: its input defines tables and indexes ([ScriptCatalog]).
/// - `stats TABLE rows=N`: replaces what is known of a table ([ScriptStatistics]).
/// - `import FILE`: the `ddl` and `stats` of another file.
/// - `plan [SETTING=VALUE...]`: what EXPLAIN says of its input. The settings are those of a session
///   (`enable_hashjoin=off`, `join_reorder_limit=2`, `flow_min_rows=0`, `machines=3`) and hold for
///   this statement.
/// - `rules`: the same, after a line for each rule that changed the algebra.
/// - `tpch N`: the plan of that query of TPC-H.
///
/// A statement that fails is never an expected output, so that recording cannot hide it.
final class PlanInterpreter {
  private final Path folder;
  private final ScriptCatalog catalog = new ScriptCatalog();
  private final ScriptStatistics statistics = new ScriptStatistics();

  PlanInterpreter(Path folder) {
    this.folder = folder;
  }

  String interpret(Directive directive) {
    try {
      return switch (directive.command()) {
        case "plan" -> plan(directive.input(), new Planner(settings(directive)));
        case "tpch" ->
            plan(
                TpchQueries.text(directive.words().getFirst()),
                new Planner(PlannerSettings.DEFAULT));
        case "rules" -> {
          Set<String> fired = new LinkedHashSet<>();
          String plan = plan(directive.input(), new Planner(settings(directive), fired::add));
          yield (fired.isEmpty() ? "no rule" : String.join("\n", fired)) + "\n" + plan;
        }
        default -> {
          define(directive);
          yield "";
        }
      };
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError("line " + directive.line() + ": " + directive.input(), e);
    }
  }

  private void define(Directive directive) {
    switch (directive.command()) {
      case "ddl" -> catalog.define(directive.input());
      case "stats" -> statistics.replace(catalog.table(directive.words().getFirst()), directive);
      case "import" ->
          Script.read(folder.resolve(directive.words().getFirst()))
              .directives()
              .forEach(this::define);
      default -> throw new IllegalArgumentException("no directive " + directive.command());
    }
  }

  private String plan(String sql, Planner planner) {
    BoundStatement bound =
        planner.binder(catalog.context()).bind(SqlParser.parseOne(sql).statement()).statement();
    PhysicalPlan plan = planner.plan(bound, catalog.snapshot(), statistics);
    return String.join(
        "\n",
        Explanation.of(plan, Planner.estimator(statistics), _ -> null, /* estimates= */ true)
            .text());
  }

  private static PlannerSettings settings(Directive directive) {
    int reorderLimit = PlannerSettings.DEFAULT.joinReorderLimit();
    int flowRows = PlannerSettings.DEFAULT.flowRowsMin();
    int shuffleRows = PlannerSettings.DEFAULT.shuffleRowsMin();
    int machines = PlannerSettings.DEFAULT.machines();
    Set<Technique> forbidden = EnumSet.noneOf(Technique.class);
    for (Directive.Argument setting : directive.arguments()) {
      switch (setting.key()) {
        case "join_reorder_limit" -> reorderLimit = Integer.parseInt(setting.values().getFirst());
        case "flow_min_rows" -> flowRows = Integer.parseInt(setting.values().getFirst());
        case "shuffle_min_rows" -> shuffleRows = Integer.parseInt(setting.values().getFirst());
        case "machines" -> machines = Integer.parseInt(setting.values().getFirst());
        default -> forbidden.add(switchedOff(setting));
      }
    }
    return new PlannerSettings(reorderLimit, flowRows, shuffleRows, machines, forbidden);
  }

  private static Technique switchedOff(Directive.Argument setting) {
    return Arrays.stream(Technique.values())
        .filter(it -> it.setting().equals(setting.key()) && setting.values().equals(List.of("off")))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("not enable_...=off: " + setting));
  }
}
